people:
  mei: {contacts: [{ntfy: mei-7f3a}]}
  raj: {contacts: [{ntfy: raj-7f3a}]}
schedules:
  db:
    layers:
      - {start: 2026-01-05, period: 1 week, participants: [mei]}
policies:
  db:
    steps:
      - {notify: [{schedule: db}], wait: 30m}
services:
  db: {policy: db}
