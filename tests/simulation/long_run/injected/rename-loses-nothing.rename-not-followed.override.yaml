# A schedule is renamed while Bob covers for Ann.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [ann, bob]}]}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: override, who: bob, what: days, for: 5h}
  - {at: 10m, do: rename, what: schedules/days, with: daytime}
