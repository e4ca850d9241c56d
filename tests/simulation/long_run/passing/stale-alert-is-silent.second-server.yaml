# A delivery drops an alert and lists only a new one, as a second Alertmanager's would.
length: 2h13m
setup:
  alerts: {rules: [{page: managers}]}
  people: {eli: {contacts: [{email: eli@example.com}]}}
  policies:
    data: {steps: [{notify: [{next: secondary}]}]}
    managers: {steps: [{notify: [{schedule: primary}]}]}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: {days: 1}, participants: [eli]}]}
    secondary: {layers: []}
  services: {billing: {policy: data}}
senders: {monitor5: {format: alertmanager, repeat: 4h, service: billing}}
problems:
  Fault136: {key: Group136, labels: {team: billing, env: prod}, sender: monitor5}
  Fault137: {key: Group136, labels: {team: billing, env: prod}, sender: monitor5}
events:
  - {at: 1m, do: break, what: "Fault137", with: "critical"}
  - {at: 2m, do: recover, what: "Fault137", via: "lost"}
  - {at: 1h59m41s, do: break, what: "Fault136", with: "error"}
  - {at: 2h10m19s, do: recover, what: "Fault136"}
