# An alert fires in a gap of the schedule that outlasts `close_after`.
length: 10h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web, close_after: 30m}}
  schedules: {days: {layers: [{start: "2026-03-02T09:00", period: 1 day, participants: [ann]}]}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 7h, do: break, what: Disk, with: error}
