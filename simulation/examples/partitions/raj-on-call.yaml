# With mei-on-call.yaml: Raj takes her place.
schedules:
  db:
    layers:
      - {start: 2026-01-05, period: 1 week, participants: [raj]}
