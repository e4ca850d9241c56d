# An answer to Muster's own alert about a heartbeat does not renew that heartbeat's.
length: 1d6h57m
slack: true
setup:
  heartbeats: {nightly-job: {every: 6h, service: billing}}
  people: {jo: {slack: U0PERSON09, contacts: [{ntfy: jo-phone}], operator: true}}
  policies: {web: {steps: [{notify: [{schedule: secondary}]}]}}
  schedules: {secondary: {layers: []}}
  services: {billing: {policy: web}}
senders: {job: {format: heartbeat, repeat: 6h}}
problems: {Job: {key: nightly-job, sender: job}}
events:
  - {at: 1m, do: apply, value: {"services":{"billing":null}}}
  - {at: 2m, do: break, what: "Job"}
  - {at: 6h55m15s, do: say, who: "jo", what: "Job", with: "ack", via: "link"}
  - {at: 11h8m56s, do: say, who: "jo", what: "Job", with: "ack", via: "slack"}
