# Ann does not answer, and the only operator is away.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, cy: {operator: true, contacts: [{ntfy: cy}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: go-away, who: cy, for: 5d}
  - {at: 1h, do: break, what: Disk, with: error}
