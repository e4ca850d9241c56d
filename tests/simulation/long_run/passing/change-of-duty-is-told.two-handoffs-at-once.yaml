# Ann goes away, and Cy covers for her before anyone has been told that Bob stands in.
length: 3h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: 1 week, participants: [bob]}]}
  policies: {web: {steps: [{notify: [{schedule: primary}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: override, who: ann, what: primary, for: 1d}
  - {at: 1h, do: go-away, who: ann, with: cy, for: 2d}
