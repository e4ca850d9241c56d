# An urgent alert waits for the hours of a service that asks for that.
length: 10h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web, hours: {zone: UTC, from: "09:00", to: "17:00", hold_urgent: true}}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, labels: {team: shop}}, Queue: {sender: mon}}
events:
  - {at: 8h, do: break, what: Disk, with: error}
