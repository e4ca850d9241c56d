# Five unanswered firings fill an alert's history, which then drops the second with its messages.
length: 7h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {contacts: [{ntfy: cy}]}
  policies: {web: {steps: [{notify: [{person: ann}, {person: bob}, {person: cy}], wait: 1m}], repeat: 9}}
  services: {shop: {policy: web}}
  safeguards: {repeat_after: 1m}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: critical}
  - {at: 1h, do: recover, what: Disk}
  - {at: 1h10m, do: break, what: Disk, with: critical}
  - {at: 2h, do: recover, what: Disk}
  - {at: 2h10m, do: break, what: Disk, with: critical}
  - {at: 3h, do: recover, what: Disk}
  - {at: 3h10m, do: break, what: Disk, with: critical}
  - {at: 4h, do: recover, what: Disk}
  - {at: 4h10m, do: break, what: Disk, with: critical}
  - {at: 5h, do: recover, what: Disk}
