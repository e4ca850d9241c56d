# An alert ends at the manager's step, and returns as critical after a handoff.
length: 11h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  policies: {web: {steps: [{notify: [{schedule: days}]}, {notify: [{person: cy}]}]}}
  services: {shop: {policy: web}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [ann, bob]}]}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 8h30m, do: break, what: Disk, with: error}
  - {at: 8h36m, do: recover, what: Disk}
  - {at: 9h1m, do: break, what: Disk, with: critical}
