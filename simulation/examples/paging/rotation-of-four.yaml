# The settings of the scenarios about absences. Ann's week begins on Monday, 1 March 2027.
people:
  ann: {contacts: [{ntfy: ann-7f3a}]}
  bob: {contacts: [{ntfy: bob-7f3a}]}
  dana: {contacts: [{ntfy: dana-7f3a}]}
  lee: {contacts: [{ntfy: lee-7f3a}]}
teams:
  payments: {members: [ann, bob, dana, lee]}
schedules:
  payments:
    layers:
      - {start: 2027-03-01T09:00, period: 1 week, participants: [ann, bob, dana, lee]}
policies:
  payments:
    steps:
      - {notify: [{schedule: payments}], wait: 5m}
      - {notify: [{next: payments}], wait: 5m}
  everyone:
    steps: [{notify: [{team: payments}]}]
services:
  payments: {policy: payments}
safeguards:
  fallback: everyone
