# Bob takes over the shift before Ann's delayed mail is due.
length: 10h
setup:
  people:
    ann: {contacts: [{ntfy: ann}, {email: ann@example.com, after: 10m}]}
    bob: {contacts: [{ntfy: bob}]}
  policies: {web: {steps: [{notify: [{schedule: days}], wait: 15m}]}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [ann, bob]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 8h58m, do: break, what: Disk, with: error}
