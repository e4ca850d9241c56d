# A restore loses a resolution. The next failure finds the alert firing, so no delay applies.
length: 2d1h22m
cap: 2
setup:
  people: {ann: {contacts: [{ntfy: ann-phone}]}}
  policies: {web: {steps: [{notify: [{schedule: primary}]}], delay: 2m}}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: "1 day", participants: [ann]}]}
  services: {search: {policy: web, keys: [search-key-of-monitor-1]}}
senders: {monitor1: {format: pagerduty, key: search-key-of-monitor-1, service: search}}
problems: {Fault101: {key: check-1, labels: {team: search, env: staging}, sender: monitor1}}
events:
  - {at: 1m, do: break, what: "Fault101", with: "critical"}
  - {at: 2m, do: back-up}
  - {at: 3m, do: recover, what: "Fault101"}
  - {at: 20h29m59s, do: restore}
  - {at: 2d1h20m2s, do: break, what: "Fault101", with: "critical"}
