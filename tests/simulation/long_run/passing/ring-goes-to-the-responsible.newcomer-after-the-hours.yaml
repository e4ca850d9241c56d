# The only round was routed within the hours. Bob takes its place after they have ended.
length: 20h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}, cy: {contacts: [{ntfy: cy}]}}
  schedules:
    primary: {layers: [{start: "2026-03-01T18:00", period: 1 day, participants: [ann, bob]}]}
  policies: {day: {steps: [{notify: [{schedule: primary}]}]}, night: {steps: [{notify: [{person: cy}]}]}}
  services: {shop: {policy: night, routes: [{policy: day, hours: {zone: UTC, from: "09:00", to: "17:00"}}]}}
  safeguards: {fallback: never, repeat_after: never}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 16h30m, do: break, what: Disk, with: error}
