# Ann is on call until Monday, 8 March at 09:00, and Bob is the backup five minutes later. The
# fallback is the whole team. Mei and Raj look after the database.
people:
  ann: {contacts: [{ntfy: ann-7f3a}]}
  bob: {contacts: [{ntfy: bob-7f3a}]}
  cy: {contacts: [{ntfy: cy-7f3a}]}
  dana: {contacts: [{ntfy: dana-7f3a}]}
  mei: {contacts: [{ntfy: mei-7f3a}]}
  raj: {contacts: [{ntfy: raj-7f3a}]}
teams:
  payments: {members: [ann, bob, cy, dana]}
schedules:
  payments:
    layers:
      - {start: "2027-03-01T09:00", period: 1 week, participants: [ann, bob, cy, dana]}
policies:
  payments:
    steps:
      - {notify: [{schedule: payments}], wait: 5m}
      - {notify: [{next: payments}], wait: 5m}
  everyone:
    steps:
      - {notify: [{team: payments}], wait: 5m}
  database:
    steps:
      - {notify: [{person: mei}], wait: 5m}
      - {notify: [{person: raj}], wait: 5m}
services:
  payments: {policy: payments}
  db: {policy: database}
safeguards: {fallback: everyone}
