# A backup has the acknowledgement of an alert that has since ended.
length: 2d1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager-to-pagerduty, repeat: 4h, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 1h, do: back-up}
  - {at: 2h, do: recover, what: Disk}
  - {at: 3h, do: restore}
  - {at: 2d, do: break, what: Disk, with: error}
