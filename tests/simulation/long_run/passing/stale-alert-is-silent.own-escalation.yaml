# A page ends just before its person escalates it. They also have an answered alert that its group
# has dropped.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 15m, service: shop}}
problems:
  Cert: {sender: mon, key: Shop}
  Payments: {sender: mon, key: Shop}
  Disk: {sender: mon, key: Storage}
events:
  - {at: 1m, do: break, what: Cert, with: error}
  - {at: 1m, do: break, what: Payments, with: error}
  - {at: 2m, do: say, who: ann, what: Cert, with: ack, via: own}
  - {at: 3m, do: silence, what: Cert, for: 1d}
  - {at: 4m, do: recover, what: Payments}
  - {at: 5h, do: break, what: Disk, with: error}
  - {at: 5h1m, do: recover, what: Disk}
  - {at: 5h2m, do: say, who: ann, what: Disk, with: escalate, via: own}
