# A snoozed alert resolves, and fires again five hours later.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: snooze 8h, via: alert}
  - {at: 10m, do: recover, what: Disk}
  - {at: 5h10m, do: break, what: Disk, with: error}
