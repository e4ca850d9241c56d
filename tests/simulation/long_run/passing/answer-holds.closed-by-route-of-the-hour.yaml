# The route of the day closes an acknowledged alert between two reports.
length: 10h3m
setup:
  people: {bob: {email: bob@example.com}, eli: {}}
  policies:
    data: {steps: [{notify: [{person: eli}]}]}
    managers: {steps: [{notify: [{schedule: secondary}]}]}
  safeguards: {fallback: managers}
  schedules:
    secondary: {layers: [{start: "2026-02-26T18:00", period: {weeks: 1}, participants: [bob]}]}
  services:
    billing:
      policy: data
      routes:
        - policy: managers
          close_after: 10m
          hours: {zone: Asia/Kolkata, from: "07:00", to: "17:00"}
senders: {monitor6: {format: alertmanager-to-pagerduty, repeat: 1h, service: billing}}
problems: {Fault151: {key: Group151, labels: {team: shop, env: prod}, sender: monitor6}}
events:
  - {at: 1m, do: break, what: "Fault151", with: "critical"}
  - {at: 30m18s, do: say, who: "bob", what: "Fault151", with: "escalate", via: "link"}
  - {at: 9h4m20s, do: say, who: "bob", what: "Fault151", with: "ack", via: "link"}
