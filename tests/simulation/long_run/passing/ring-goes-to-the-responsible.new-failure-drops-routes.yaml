# Only a critical alert pages Bob. Its resolution is lost, and days later it fails as an error.
length: 3d
setup:
  alerts: {rules: [{match: {severity: critical}, page: managers}]}
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}, managers: {steps: [{notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: pagerduty, repeat: 1h, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: critical}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 12m, do: say, who: bob, what: Disk, with: ack, via: link}
  - {at: 20m, do: recover, what: Disk, via: lost}
  - {at: 2d20h, do: break, what: Disk, with: error}
