# The peer is down when `close_after` ends, so the next report finds the alert of which Bob knows.
length: 45m
setup:
  alerts: {rules: [{service: {label: team}}]}
  people: {bob: {contacts: [{ntfy: bob-phone}]}}
  policies: {managers: {steps: [{notify: [{person: bob}]}], delay: 10m}}
  services: {search: {policy: managers, close_after: 10m}}
senders: {monitor4: {format: alertmanager, repeat: 15m}}
problems: {Fault134: {key: Group133, labels: {team: search, env: prod}, sender: monitor4}}
events:
  - {at: 1m, do: break, what: "Fault134", with: "SEV-1"}
  - {at: 16m57s, do: restart, for: 13m57s}
