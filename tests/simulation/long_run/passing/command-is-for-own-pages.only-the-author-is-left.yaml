# The fallback has rung Ann and Bob, and its only further step has Ann.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  schedules:
    later: {layers: [{start: "2026-04-26T18:00", period: 1 week, participants: [bob]}]}
  policies:
    web: {steps: [{notify: [{person: ann}, {person: bob}]}, {notify: [{person: ann}]}]}
  services: {shop: {policy: later}}
  safeguards: {fallback: web}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: error}
  - {at: 12m, do: say, who: ann, what: Disk, with: escalate, via: own}
