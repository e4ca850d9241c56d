# Each firing is shorter than the delay of her call.
length: 1h10m
setup:
  people: {ann: {contacts: [{ntfy: ann}, {voice: "+15005550101", after: 5m}]}}
  policies: {web: {steps: [{notify: [{person: ann}], wait: 10m}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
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
  - {at: 41m, do: break, what: Disk, with: error}
  - {at: 45m, do: recover, what: Disk}
  - {at: 46m, do: break, what: Disk, with: error}
  - {at: 50m, do: recover, what: Disk}
  - {at: 51m, do: break, what: Disk, with: error}
  - {at: 55m, do: recover, what: Disk}
  - {at: 56m, do: break, what: Disk, with: error}
  - {at: 60m, do: recover, what: Disk}
