# A key falls to a warning, and is critical again hours later.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 1h, do: break, what: Disk, with: warning}
  - {at: 5h, do: break, what: Disk, with: critical}
