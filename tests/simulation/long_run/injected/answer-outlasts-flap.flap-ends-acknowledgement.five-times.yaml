# An alert flaps, and Ann acknowledges each firing.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 3m, do: recover, what: Disk}
  - {at: 4m, do: break, what: Disk, with: error}
  - {at: 5m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 6m, do: recover, what: Disk}
  - {at: 7m, do: break, what: Disk, with: error}
  - {at: 8m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 9m, do: recover, what: Disk}
  - {at: 10m, do: break, what: Disk, with: error}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 12m, do: recover, what: Disk}
  - {at: 13m, do: break, what: Disk, with: error}
  - {at: 14m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 15m, do: recover, what: Disk}
