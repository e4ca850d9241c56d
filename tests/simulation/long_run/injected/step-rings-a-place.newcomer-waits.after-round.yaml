# Ann sleeps through the policy, and Bob takes over the shift.
length: 10h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [ann, bob]}]}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 8h45m, do: break, what: Disk, with: error}
