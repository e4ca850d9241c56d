# The schedule of the service db has ended, and there is no fallback.
schedules:
  database:
    layers:
      - {start: 2026-01-05, end: 2026-02-02, period: 1 week, participants: [olga]}
services:
  db: {policy: database}
safeguards: {fallback: never}
