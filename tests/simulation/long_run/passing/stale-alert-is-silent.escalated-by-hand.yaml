# Gus escalates an alert that its group has dropped. That rings one round, and no further one.
length: 3h
setup:
  people: {gus: {}, jo: {contacts: [{ntfy: jo}], operator: true}}
  policies: {web: {steps: [{notify: [{person: jo}]}, {notify: [{person: jo}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 1h, service: shop}}
problems:
  Disk: {key: Host, sender: mon}
  Queue: {key: Host, sender: mon}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: break, what: Queue, with: critical}
  - {at: 3m, do: silence, what: Queue, for: 1d}
  - {at: 4m, do: recover, what: Disk}
  - {at: 5m, do: say, who: gus, what: Queue, with: escalate, via: alert}
