# Two monitors with one each of a service's keys fire `disk`, and one resolves.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web, keys: [key-of-the-first-monitor, key-of-the-other-monitor]}}
senders:
  mon: {format: pagerduty, service: shop, key: key-of-the-first-monitor}
  other: {format: pagerduty, service: shop, key: key-of-the-other-monitor}
problems: {Disk: {sender: mon, key: disk}, Volume: {sender: other, key: disk}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: break, what: Volume, with: error}
  - {at: 3m, do: recover, what: Volume}
