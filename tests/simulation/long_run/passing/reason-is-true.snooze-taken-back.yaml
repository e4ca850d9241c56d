# A snooze is ended by an escalation, which an acknowledgement follows. The alert then fires anew.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: say, who: ann, what: Disk, with: snooze 4h, via: own}
  - {at: 10m, do: say, who: ann, what: Disk, with: escalate, via: alert}
  - {at: 11m, do: say, who: bob, what: Disk, with: ack, via: alert}
  - {at: 20m, do: recover, what: Disk}
  - {at: 1h30m, do: break, what: Disk, with: critical}
