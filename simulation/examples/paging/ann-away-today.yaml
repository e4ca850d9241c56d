# With team.yaml: Ann, who is alone in the policy, is away until midnight.
people:
  ann: {contacts: [{ntfy: ann-7f3a}], away: [{start: 2027-03-05, end: 2027-03-05}]}
policies:
  payments:
    steps:
      - {notify: [{person: ann}], wait: 5m}
