# A rule pages Cy at all hours. The round that begins within the office's hours also pages Ann.
length: 11h
setup:
  alerts: {rules: [{match: {severity: critical}, page: night}]}
  people: {ann: {contacts: [{ntfy: ann}]}, cy: {contacts: [{ntfy: cy}]}}
  policies: {day: {steps: [{notify: [{person: ann}]}]}, night: {steps: [{notify: [{person: cy}]}]}}
  services: {shop: {policy: night, routes: [{policy: day, hours: {zone: UTC, from: "09:00", to: "17:00"}}]}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 8h, do: break, what: Disk, with: critical}
  - {at: 8h1m, do: say, who: cy, what: Disk, with: snooze 2h, via: alert}
