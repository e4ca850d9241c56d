# A service with a declared window is renamed.
length: 2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
  alerts: {rules: [{service: shop}]}
  maintenance: {work: {services: [shop], start: "2026-03-02T00:00:00Z", end: "2026-03-03T00:00:00Z"}}
senders: {mon: {format: generic, repeat: 15m}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: rename, what: services/shop, with: store}
  - {at: 1h, do: break, what: Disk, with: error}
