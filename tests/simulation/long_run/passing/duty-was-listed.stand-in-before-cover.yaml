# The next person stands in for the moment between an absence and its cover.
length: 13d19h46m
setup:
  people:
    ann: {contacts: [{email: ann@example.com}]}
    dee: {contacts: [{webhook: true}]}
    eli: {}
    hal: {}
  policies: {managers: {steps: [{notify: [{schedule: secondary}]}]}}
  schedules:
    secondary:
      layers: [{start: "2026-02-23T09:00", period: "1 day", participants: [ann, eli, hal]}]
  services: {search: {policy: managers}}
senders: {monitor6: {format: opsgenie, repeat: 15m, service: search}}
problems: {Fault148: {labels: {team: shop, env: prod}, sender: monitor6}}
events:
  - {at: 13d19h43m37s, do: break, what: "Fault148"}
  - {at: 13d19h44m37s, do: go-away, who: "hal", with: "dee", for: 13d17h31m48s}
