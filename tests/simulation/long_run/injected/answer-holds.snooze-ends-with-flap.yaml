# A snooze outlasts a resolution of four minutes.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, labels: {team: shop}}, Queue: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: snooze 30m, via: link}
  - {at: 4m, do: recover, what: Disk}
  - {at: 8m, do: break, what: Disk, with: error}
