# The warning has fired for an hour. A resolution of one minute does not restart the delay.
length: 2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}], delay: 5m}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: warning}
  - {at: 70m, do: recover, what: Disk}
  - {at: 71m, do: break, what: Disk, with: error}
