# An answer through the link of an earlier firing leaves a later snooze alone, also after a return.
length: 24m
setup:
  alerts: {rules: [{service: {label: team}}]}
  people:
    cy: {contacts: [{ntfy: cy-phone}]}
    gus: {contacts: [{sms: "+15005550206"}]}
    ida: {contacts: [{email: ida@example.com}]}
    jo: {email: jo@example.com}
  policies:
    managers:
      steps: [{notify: [{team: blue}], take_turns: true}, {notify: [{person: jo}]}]
      delay: 10m
  services: {billing: {policy: managers, urgent: [SEV1, SEV2, SEV3]}}
  teams: {blue: {managers: [ida], members: [cy, gus]}}
senders:
  monitor1: {format: pagerduty, repeat: 4h}
  monitor3: {format: alertmanager, repeat: 4h, service: billing}
  monitor4: {format: alertmanager, repeat: 15m}
problems:
  Fault104: {labels: {team: billing, env: prod}, sender: monitor1}
  Fault124: {key: Group124, labels: {team: shop, env: prod}, sender: monitor3}
  Fault125: {key: Group124, labels: {team: shop, env: prod}, sender: monitor3}
  Fault133: {key: Group133, labels: {team: hop, env: prod}, sender: monitor4}
events:
  - {at: 1m, do: break, what: "Fault124", with: "error"}
  - {at: 2m, do: break, what: "Fault125"}
  - {at: 2m25s, do: break, what: "Fault104", with: "warning"}
  - {at: 17m57s, do: recover, what: "Fault104"}
  - {at: 18m57s, do: break, what: "Fault104", with: "warning"}
  - {at: 19m44s, do: say, who: "ida", what: "Fault133", with: "snooze 1h", via: "own"}
  - {at: 20m44s, do: say, who: "jo", what: "Fault104", with: "ack", via: "link"}
  - {at: 21m16s, do: recover, what: "Fault104"}
  - {at: 22m16s, do: break, what: "Fault104", with: "warning"}
