# An `info` alert fires in a gap.
length: 7h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web}}
  schedules: {days: {layers: [{start: "2026-03-03T09:00", period: 1 day, participants: [ann]}]}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: info}
