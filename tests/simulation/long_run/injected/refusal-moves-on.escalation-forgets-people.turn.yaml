# It is Ann's turn in the only step, and her address is refused.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}, {person: bob}], take_turns: true}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: refuse-address, who: ann, what: ntfy, for: 1h}
  - {at: 2m, do: break, what: Disk, with: error}
