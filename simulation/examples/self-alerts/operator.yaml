# Olga is the only operator.
people:
  olga: {operator: true, contacts: [{ntfy: olga-7f3a}]}
