# A month without faults. Its setup is sound, so no alert about Muster would have a cause.
length: 30d
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {operator: true, contacts: [{ntfy: cy}]}
  schedules:
    weeks: {layers: [{start: "2026-01-05T09:00", period: 1 week, participants: [ann, bob]}]}
  policies:
    web: {steps: [{notify: [{schedule: weeks}]}, {notify: [{person: ann}]}]}
    managers: {steps: [{notify: [{person: cy}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: managers}
senders:
  mon: {format: generic, service: shop}
  prom: {format: alertmanager, repeat: 4h, service: shop}
problems: {Disk: {sender: mon}, Queue: {sender: prom}}
events:
  - {at: 1d1h, do: break, what: Disk, with: critical}
  - {at: 1d1h7m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 1d3h, do: recover, what: Disk}
  - {at: 3d8h, do: break, what: Queue, with: error}
  - {at: 3d8h7m, do: say, who: ann, what: Queue, with: ack, via: alert}
  - {at: 3d10h, do: recover, what: Queue}
  - {at: 5d15h, do: break, what: Disk, with: warning}
  - {at: 5d15h30m, do: restart, for: 2m}
  - {at: 5d17h, do: recover, what: Disk}
  - {at: 7d3h, do: break, what: Queue, with: critical}
  - {at: 7d5h, do: recover, what: Queue}
  - {at: 9d10h, do: break, what: Disk, with: error}
  - {at: 9d10h7m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 9d12h, do: recover, what: Disk}
  - {at: 11d17h, do: break, what: Queue, with: warning}
  - {at: 11d17h7m, do: say, who: ann, what: Queue, with: ack, via: alert}
  - {at: 11d19h, do: recover, what: Queue}
  - {at: 13d5h, do: break, what: Disk, with: critical}
  - {at: 13d7h, do: recover, what: Disk}
  - {at: 15d12h, do: break, what: Queue, with: error}
  - {at: 15d12h30m, do: restart, for: 2m}
  - {at: 15d14h, do: recover, what: Queue}
  - {at: 17d19h, do: break, what: Disk, with: warning}
  - {at: 17d19h7m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 17d21h, do: recover, what: Disk}
  - {at: 19d7h, do: break, what: Queue, with: critical}
  - {at: 19d7h7m, do: say, who: ann, what: Queue, with: ack, via: alert}
  - {at: 19d9h, do: recover, what: Queue}
  - {at: 21d14h, do: break, what: Disk, with: error}
  - {at: 21d16h, do: recover, what: Disk}
  - {at: 23d2h, do: break, what: Queue, with: warning}
  - {at: 23d4h, do: recover, what: Queue}
  - {at: 25d9h, do: break, what: Disk, with: critical}
  - {at: 25d9h7m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 25d9h30m, do: restart, for: 2m}
  - {at: 25d11h, do: recover, what: Disk}
  - {at: 27d16h, do: break, what: Queue, with: error}
  - {at: 27d16h7m, do: say, who: ann, what: Queue, with: ack, via: alert}
  - {at: 27d18h, do: recover, what: Queue}
  - {at: 29d4h, do: break, what: Disk, with: warning}
  - {at: 29d6h, do: recover, what: Disk}
