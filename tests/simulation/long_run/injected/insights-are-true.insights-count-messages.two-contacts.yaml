# One page reaches Ann twice.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}, {email: ann@example.com}]}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 2m, do: break, what: Disk, with: error}
