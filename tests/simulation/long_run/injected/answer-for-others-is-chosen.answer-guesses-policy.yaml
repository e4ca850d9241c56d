# An incident's alert rings two policies. Cy, who is in neither, acknowledges without a name.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  policies:
    web: {steps: [{notify: [{person: ann}]}]}
    data: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}}
  alerts: {rules: [{page: data}]}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: say, who: cy, what: Disk, with: ack, via: incident}
