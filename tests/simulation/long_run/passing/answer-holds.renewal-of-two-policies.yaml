# Only one of an alert's two policies has a timeout of its own.
length: 5h
setup:
  alerts: {rules: [{page: data}]}
  people: {ann: {contacts: [{ntfy: ann-phone}]}}
  policies:
    data: {steps: [{notify: [{person: ann}]}], ack_timeout: 4h}
    web: {steps: [{notify: [{person: ann}]}]}
  services: {shop: {policy: web}}
senders: {monitor: {format: pagerduty, service: shop}}
problems: {Fault100: {sender: monitor}}
events:
  - {at: 10m, do: break, what: Fault100, with: error}
  - {at: 12m, do: say, who: ann, what: Fault100, with: ack, via: alert}
  - {at: 4h, do: say, who: ann, what: Fault100, with: ack, via: alert}
