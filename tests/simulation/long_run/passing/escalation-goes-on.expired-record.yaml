# A closed alert's record expires before its sender reports it again.
length: 6h
setup:
  people:
    ann: {contacts: [{ntfy: ann-phone}]}
    bob: {contacts: [{ntfy: bob-phone}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
  safeguards: {keep_ended: 1h}
senders: {monitor: {format: alertmanager, repeat: 4h, service: shop}}
problems: {Fault100: {key: Group100, sender: monitor}}
events:
  - {at: 10m, do: break, what: Fault100, with: critical}
  - {at: 12m, do: say, who: ann, what: Fault100, with: resolve anyway, via: incident}
