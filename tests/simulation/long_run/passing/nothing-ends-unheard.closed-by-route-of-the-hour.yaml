# A round takes a route that reaches nobody, and whose close_after then applies.
length: 2h16m
setup:
  people: {eli: {contacts: [{webhook: true}]}}
  policies:
    data: {steps: [{notify: [{person: eli}]}]}
    managers: {steps: [{notify: [{schedule: secondary}]}]}
  schedules: {secondary: {layers: []}}
  services:
    billing:
      policy: data
      routes:
        - policy: managers
          close_after: 10m
          hours: {zone: Asia/Kolkata, from: "07:00", to: "17:00"}
senders: {monitor6: {format: alertmanager-to-pagerduty, repeat: 1h, service: billing}}
problems: {Fault145: {key: Group145, labels: {team: search, env: prod}, sender: monitor6}}
events:
  - {at: 1m, do: break, what: "Fault145", with: "critical"}
