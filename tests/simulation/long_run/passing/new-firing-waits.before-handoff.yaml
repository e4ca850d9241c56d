# An alert fires in the last minute of a shift.
length: 18h1m
setup:
  people: {cy: {contacts: [{email: cy@example.com}]}, jo: {contacts: [{ntfy: jo-phone}]}}
  policies: {managers: {steps: [{notify: [{schedule: primary}]}]}}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: "1 day", participants: [jo, cy]}]}
  services: {billing: {policy: managers}}
senders: {monitor3: {format: generic, service: billing}}
problems: {Fault119: {labels: {team: search, env: dev}, sender: monitor3}}
events:
  - {at: 17h59m6s, do: break, what: "Fault119", with: "critical"}
