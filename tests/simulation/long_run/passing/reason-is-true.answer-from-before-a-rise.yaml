# Ann has acknowledged the warning. Bob holds the alert since it rose, so she has nothing to take back.
length: 2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: opsgenie, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: P2}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: own}
  - {at: 15m, do: break, what: Disk, with: P1}
  - {at: 16m, do: say, who: ann, what: Disk, with: ack, via: own}
  - {at: 17m, do: break, what: Disk, with: P2}
  - {at: 20m, do: break, what: Disk, with: P1}
  - {at: 21m, do: say, who: ann, what: Disk, with: escalate, via: link}
  - {at: 22m, do: say, who: bob, what: Disk, with: ack, via: own}
  - {at: 40m, do: say, who: ann, what: Disk, with: unack, via: own}
