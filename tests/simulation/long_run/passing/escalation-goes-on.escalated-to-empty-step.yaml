# Jo escalates an acknowledged alert, although the next step has nobody on call.
length: 1h41m
setup:
  alerts: {rules: [{service: {label: team}}]}
  people: {jo: {contacts: [{webhook: true}]}}
  policies: {data: {steps: [{notify: [{person: jo}]}, {notify: [{schedule: primary}]}]}}
  schedules: {primary: {layers: []}}
  services: {search: {policy: data}}
senders: {monitor4: {format: uptime-kuma}}
problems: {Fault134: {labels: {team: search, env: prod}, sender: monitor4}}
events:
  - {at: 1m, do: break, what: "Fault134"}
  - {at: 2m, do: say, who: "jo", what: "Fault134", with: "ack", via: "link"}
  - {at: 1h15m1s, do: say, who: "jo", what: "Fault134", with: "escalate", via: "alert"}
