# Slack's rate limit delays a page behind the notice of the handoff.
length: 1d1m
slack: true
setup:
  people: {bob: {contacts: [{ntfy: bob-phone}]}, eli: {slack: U0PERSON04}}
  policies: {data: {steps: [{notify: [{schedule: primary}]}]}}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: "1 day", participants: [eli, bob]}]}
  services: {billing: {policy: data}}
senders: {monitor5: {format: alertmanager, repeat: 15m, service: billing}}
problems: {Fault141: {key: Group139, labels: {team: billing, env: staging}, sender: monitor5}}
events:
  - {at: 17h14m7s, do: break, what: "Fault141", with: "critical"}
