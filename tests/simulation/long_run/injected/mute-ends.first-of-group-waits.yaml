# The first alert of a group pages at once, and the next within the interval.
length: 10h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}, day: {steps: [{notify: [{person: bob}]}]}}
  services:
    shop: {policy: web, group_by: [], group_interval: 30m}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}, Queue: {sender: mon}}
events:
  - {at: 8h50m, do: break, what: Disk, with: error}
  - {at: 9h10m, do: break, what: Queue, with: error}
