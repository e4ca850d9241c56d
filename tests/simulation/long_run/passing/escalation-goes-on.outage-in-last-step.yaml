# Muster stops during the last step of a page, for longer than the pause between two rounds.
length: 8h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1h, do: break, what: Disk, with: error}
  - {at: 1h2m, do: restart, for: 5h}
