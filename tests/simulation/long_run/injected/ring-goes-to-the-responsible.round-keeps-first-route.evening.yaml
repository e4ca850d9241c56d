# Nobody answers an alert from just before the end of office hours.
length: 21h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}, day: {steps: [{notify: [{person: bob}]}]}}
  services:
    shop: {policy: web, routes: [{hours: {zone: UTC, from: "09:00", to: "17:00"}, policy: day}]}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 16h57m, do: break, what: Disk, with: error}
