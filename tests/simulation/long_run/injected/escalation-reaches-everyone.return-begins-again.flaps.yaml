# Each firing is shorter than the wait of step 1.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 5m, do: recover, what: Disk}
  - {at: 6m, do: break, what: Disk, with: error}
  - {at: 10m, do: recover, what: Disk}
  - {at: 11m, do: break, what: Disk, with: error}
  - {at: 15m, do: recover, what: Disk}
  - {at: 16m, do: break, what: Disk, with: error}
  - {at: 20m, do: recover, what: Disk}
  - {at: 21m, do: break, what: Disk, with: error}
  - {at: 25m, do: recover, what: Disk}
  - {at: 26m, do: break, what: Disk, with: error}
  - {at: 30m, do: recover, what: Disk}
  - {at: 31m, do: break, what: Disk, with: error}
  - {at: 35m, do: recover, what: Disk}
  - {at: 36m, do: break, what: Disk, with: error}
  - {at: 40m, do: recover, what: Disk}
