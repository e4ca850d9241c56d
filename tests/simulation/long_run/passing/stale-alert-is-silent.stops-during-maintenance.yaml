# Maintenance begins after an unanswered round, and the sender stops before it ends.
length: 8h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, key: Storage, labels: {team: shop}}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 20m, do: maintain, who: ann, for: 6h, value: {team: shop}}
  - {at: 2h, do: recover, what: Disk, via: lost}
