# An alert joins a group that Alertmanager sends in PagerDuty's format.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager-to-pagerduty, repeat: 15m, service: shop}}
problems: {Cert: {sender: mon, key: Shop}, Payments: {sender: mon, key: Shop}}
events:
  - {at: 1m, do: break, what: Cert, with: error}
  - {at: 2m, do: say, who: ann, what: Cert, with: ack, via: link}
  - {at: 10m, do: break, what: Payments, with: error}
