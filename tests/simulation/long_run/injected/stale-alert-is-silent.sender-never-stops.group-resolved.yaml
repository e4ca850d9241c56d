# A group resolves without its silenced alert.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 15m, service: shop}}
problems: {Cert: {sender: mon, key: Shop}, Payments: {sender: mon, key: Shop}}
events:
  - {at: 1m, do: break, what: Cert, with: error}
  - {at: 1m, do: break, what: Payments, with: error}
  - {at: 2m, do: silence, what: Cert, for: 1d}
  - {at: 3m, do: recover, what: Cert}
  - {at: 4m, do: recover, what: Payments}
