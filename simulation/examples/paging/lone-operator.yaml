# Ann is alone in the policy. There is no `fallback`, and Olga is the only operator.
people:
  ann: {contacts: [{ntfy: ann-7f3a}]}
  olga: {operator: true, contacts: [{ntfy: olga-7f3a}]}
policies:
  payments:
    steps:
      - {notify: [{person: ann}], wait: 5m}
services:
  payments: {policy: payments}
