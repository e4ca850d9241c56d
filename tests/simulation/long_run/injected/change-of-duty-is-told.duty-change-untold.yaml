# Cy takes the place of Bob in the second step.
length: 2h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  schedules: {days: {layers: [{start: 2026-03-01, period: 1 week, participants: [ann]}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - at: 1h
    do: apply
    value: {policies: {web: {steps: [{notify: [{schedule: days}]}, {notify: [{person: cy}]}]}}}
