# After the edit, the schedule has only Bob, who is away. The fallback is rung in his place.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}], away: [{start: "2026-03-01", end: "2026-03-20"}]}
    cy: {operator: true, contacts: [{ntfy: cy}]}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: 1 week, participants: [ann]}]}
  policies: {web: {steps: [{notify: [{schedule: primary}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: error}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 20m, do: apply, value: {schedules: {primary: {layers: [{start: "2026-02-26T18:00", period: 1 week, participants: [bob]}]}}}}
