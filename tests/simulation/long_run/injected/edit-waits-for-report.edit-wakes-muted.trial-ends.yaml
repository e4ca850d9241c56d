# A trial ends. One alert has recovered without a resolution, and the other still fires.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web, trial: true}}
senders: {mon: {format: alertmanager, repeat: 1h, service: shop}}
problems: {Disk: {sender: mon}, Queue: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: break, what: Queue, with: error}
  - {at: 10m, do: recover, what: Disk, via: lost}
  - {at: 30m, do: apply, value: {services: {shop: {trial: null}}}}
