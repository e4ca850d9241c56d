# A snooze ends for an alert whose service is gone. The fallback also rings the former holder.
length: 44m
setup:
  people: {eli: {contacts: [{ntfy: eli-phone}]}}
  policies: {web: {steps: [{notify: [{pagerduty: shop}]}, {notify: [{person: eli}]}]}}
  safeguards: {fallback: web}
  services: {shop: {policy: web}}
senders: {monitor6: {format: alertmanager, repeat: 1h, service: shop}}
problems: {Fault153: {key: Group151, labels: {team: earch, env: prod}, sender: monitor6}}
events:
  - {at: 1m, do: apply, value: {"services":{"shop":null}}}
  - {at: 2m, do: break, what: "Fault153", with: "critical"}
  - {at: 9m7s, do: say, who: "eli", what: "Fault153", with: "snooze 30m", via: "link"}
