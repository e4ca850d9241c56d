# An alert comes and goes three times, and Ann acknowledges each. Then it stays down.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 3m, do: recover, what: Disk}
  - {at: 6m, do: break, what: Disk, with: error}
  - {at: 7m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 8m, do: recover, what: Disk}
  - {at: 11m, do: break, what: Disk, with: error}
  - {at: 12m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 13m, do: recover, what: Disk}
  - {at: 16m, do: break, what: Disk, with: error}
