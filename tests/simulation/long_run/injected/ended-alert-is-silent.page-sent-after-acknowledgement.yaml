# A message that waits for its provider is dropped when the alert ends.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, labels: {team: shop}}, Queue: {sender: mon}}
events:
  - {at: 30s, do: fail-provider, what: ntfy, for: 3m}
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: recover, what: Disk}
