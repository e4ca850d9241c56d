# The peer restarts after it has run for an hour.
length: 2h
setup:
  people: {ann: {operator: true, contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
events:
  - {at: 1h, do: restart, for: 1m}
