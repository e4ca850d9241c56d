# An alert that was announced is unattended again after its incident has been resolved.
length: 5h
slack: true
setup:
  people: {ann: {contacts: [{ntfy: ann-phone}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
  settings: {announcements: CANNOUNCE1}
senders: {monitor: {format: alertmanager, repeat: 4h, service: shop}}
problems: {Fault100: {key: Group100, sender: monitor}}
events:
  - {at: 10m, do: break, what: Fault100, with: error}
  - {at: 30m, do: say, who: ann, what: Fault100, with: declare, via: alert}
  - {at: 40m, do: say, who: ann, what: Fault100, with: resolve anyway, via: incident}
