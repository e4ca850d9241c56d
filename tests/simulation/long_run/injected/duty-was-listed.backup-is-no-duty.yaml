# Ann does not answer, and Bob is her backup.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  schedules: {days: {layers: [{start: 2026-03-01, period: 1 week, participants: [ann, bob]}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}, {notify: [{next: days}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 5h, do: break, what: Disk, with: error}
