# Dana is on call, and gets a text five minutes after her push.
people:
  dana: {contacts: [{ntfy: dana-7f3a}, {sms: "+15005550003", after: 5m}]}
  lee: {contacts: [{ntfy: lee-7f3a}]}
schedules:
  s:
    layers:
      - {start: 2026-01-05, period: 1 week, participants: [dana]}
policies:
  s:
    steps:
      - {notify: [{schedule: s}], wait: 30m}
services:
  db: {policy: s}
