# A second member of an acknowledged group fails, and recovers before anyone answers.
length: 3h
setup:
  people:
    ann: {contacts: [{ntfy: ann-phone}]}
    bob: {contacts: [{ntfy: bob-phone}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {monitor: {format: alertmanager-to-pagerduty, repeat: 1h, service: shop}}
problems:
  Fault100: {key: Group100, sender: monitor}
  Fault101: {key: Group100, sender: monitor}
events:
  - {at: 10m, do: break, what: Fault100, with: error}
  - {at: 12m, do: say, who: ann, what: Fault100, with: ack, via: link}
  - {at: 30m, do: break, what: Fault101, with: error}
  - {at: 45m, do: recover, what: Fault101}
