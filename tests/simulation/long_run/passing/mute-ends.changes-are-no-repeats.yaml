# A sender that never repeats changes the severity twice, at equal intervals. A rule overrides it.
length: 2h
setup:
  alerts: {rules: [{severity: SEV1}]}
  people:
    ann: {contacts: [{ntfy: ann-phone}]}
    bob: {contacts: [{ntfy: bob-phone}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {monitor: {format: pagerduty, service: shop}}
problems: {Fault100: {sender: monitor}}
events:
  - {at: 10m, do: break, what: Fault100, with: error}
  - {at: 14m, do: break, what: Fault100, with: warning}
  - {at: 18m, do: break, what: Fault100, with: critical}
