# The sender reports a closed alert once more, and then stops.
length: 14h
setup:
  people:
    ann: {contacts: [{ntfy: ann-phone}]}
    bob: {contacts: [{ntfy: bob-phone}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {monitor: {format: alertmanager, repeat: 1h, service: shop}}
problems: {Fault100: {key: Group100, sender: monitor}}
events:
  - {at: 10m, do: break, what: Fault100, with: error}
  - {at: 3h30m, do: say, who: ann, what: Fault100, with: resolve, via: alert}
  - {at: 4h30m, do: recover, what: Fault100, via: lost}
