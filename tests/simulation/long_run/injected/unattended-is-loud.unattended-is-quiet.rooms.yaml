# An alert fires in a gap, and its service has a room.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web, rooms: [news]}}
  rooms: {news: {discord: "https://rooms.test/discord/news"}}
  schedules: {days: {layers: [{start: "2026-03-03T09:00", period: 1 day, participants: [ann]}]}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
