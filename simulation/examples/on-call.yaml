# The settings of three-regions.txt and night.txt, in the format of muster apply.
people:
  mei:
    contacts:
      - ntfy: mei-7f3a
      - {voice: "+15005550001", after: 3m}
  raj:
    contacts:
      - sms: "+15005550002"
schedules:
  database:
    layers:
      - {start: 2026-01-05, period: 1 week, participants: [mei]}
policies:
  database:
    steps:
      - {notify: [{schedule: database}], wait: 10m}
      - {notify: [{person: raj}], wait: 10m}
services:
  db: {policy: database}
