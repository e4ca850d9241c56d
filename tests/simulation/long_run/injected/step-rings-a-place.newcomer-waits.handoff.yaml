# Bob takes over the shift during the wait of step 1.
length: 10h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}], wait: 15m}]}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [ann, bob]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 8h58m, do: break, what: Disk, with: error}
