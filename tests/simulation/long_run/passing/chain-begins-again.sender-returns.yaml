# The peer that sends the pages returns from a short partition, and sends the next page.
length: 7m
peers: 3
setup:
  people: {ann: {contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 2m, do: partition, what: middle, for: 7s}
  - {at: 2m15s, do: break, what: Disk}
