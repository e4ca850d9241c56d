# Resolving the incident replaces a snooze, also if the alert then recovers and returns.
length: 17m
setup:
  people: {cy: {contacts: [{webhook: true}]}, gus: {}}
  policies: {managers: {steps: [{notify: [{next: primary}]}]}}
  safeguards: {fallback: managers}
  schedules:
    primary: {layers: [{start: "2026-02-23T09:00", period: "1 week", participants: [gus, cy]}]}
senders: {monitor6: {format: generic}}
problems: {Fault151: {labels: {team: search, env: prod}, sender: monitor6}}
events:
  - {at: 1m, do: break, what: "Fault151", with: "error"}
  - {at: 2m, do: say, who: "cy", what: "Fault151", with: "snooze 30m", via: "own"}
  - {at: 3m, do: say, who: "cy", what: "Fault151", with: "resolve", via: "incident"}
  - {at: 3m57s, do: recover, what: "Fault151"}
  - {at: 4m57s, do: break, what: "Fault151", with: "error"}
