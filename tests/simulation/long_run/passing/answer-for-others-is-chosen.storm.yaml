# Cy, who was not paged, acknowledges in a storm's summary.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  policies:
    web: {steps: [{notify: [{person: ann}]}]}
    data: {steps: [{notify: [{person: bob}]}], repeat: 2}
  services: {shop: {policy: web}, search: {policy: data}}
  alerts: {storm: {max_incidents: 1, minutes: 30}}
senders:
  mon: {format: generic, service: shop}
  other: {format: generic, service: search}
problems: {First: {sender: mon}, Disk: {sender: mon}, Index: {sender: other}}
events:
  - {at: 1m, do: break, what: First, with: critical}
  - {at: 2m, do: break, what: Disk, with: critical}
  - {at: 3m, do: break, what: Index, with: critical}
  - {at: 4m, do: say, who: cy, what: Disk, with: ack, via: incident}
