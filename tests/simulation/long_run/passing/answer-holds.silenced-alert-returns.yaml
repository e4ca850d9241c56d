# Ann answers two alerts and silences one. The other resolves, and then the silence ends.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 4h, service: shop}}
problems: {Disk: {sender: mon, key: db}, Queue: {sender: mon, key: db}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: break, what: Queue, with: error}
  - {at: 3m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 4m, do: say, who: ann, what: Queue, with: ack, via: alert}
  - {at: 10m, do: silence, what: Disk, for: 2h}
  - {at: 20m, do: recover, what: Queue}
