# A second member of an acknowledged group flaps faster than the first step waits.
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
  - {at: 34m, do: recover, what: Fault101}
  - {at: 35m, do: break, what: Fault101, with: error}
  - {at: 39m, do: recover, what: Fault101}
  - {at: 40m, do: break, what: Fault101, with: error}
  - {at: 44m, do: recover, what: Fault101}
  - {at: 45m, do: break, what: Fault101, with: error}
  - {at: 49m, do: recover, what: Fault101}
  - {at: 50m, do: break, what: Fault101, with: error}
  - {at: 54m, do: recover, what: Fault101}
  - {at: 55m, do: break, what: Fault101, with: error}
  - {at: 59m, do: recover, what: Fault101}
  - {at: 60m, do: break, what: Fault101, with: error}
  - {at: 64m, do: recover, what: Fault101}
  - {at: 65m, do: break, what: Fault101, with: error}
  - {at: 69m, do: recover, what: Fault101}
