# A text is accepted after close_after has passed, and then reported as lost.
length: 28m
cap: 2
setup:
  people: {ida: {contacts: [{sms: "+15005550208"}]}}
  policies:
    data: {steps: [{notify: [{schedule: secondary}], wait: 10m}], repeat: 2}
    managers: {steps: [{notify: [{schedule: secondary}]}]}
  schedules: {secondary: {layers: []}}
  services: {billing: {policy: managers, close_after: 10m}}
  settings: {severities: [{name: "1", label: SEV1, page: data}]}
senders: {monitor6: {format: pagerduty, service: billing}}
problems: {Fault147: {labels: {team: shop, env: prod}, sender: monitor6}}
events:
  - {at: 1m, do: override, who: "ida", what: "secondary", for: 4d21h18m10s}
  - {at: 2m, do: lose-messages, who: "ida", what: "sms", for: 3d2h10m7s}
  - {at: 3m, do: break, what: "Fault147", with: "critical"}
