# Bob acknowledges a quiet alert. Days later, when Ann is on call, it fails again as urgent.
length: 3d2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  schedules: {days: {layers: [{start: "2026-03-01T09:00", period: 1 day, participants: [bob, ann]}]}}
  policies: {web: {steps: [{notify: [{schedule: days}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: info}
  - {at: 2m, do: say, who: bob, what: Disk, with: ack, via: link}
  - {at: 3d1h, do: break, what: Disk, with: error}
