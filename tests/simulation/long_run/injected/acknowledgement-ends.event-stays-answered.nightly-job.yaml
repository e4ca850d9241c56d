# A nightly job fails again, while the acknowledgement of its first failure holds.
length: 1d3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {cron: {format: generic, service: shop}}
problems: {Backup: {sender: cron}}
events:
  - {at: 2h, do: break, what: Backup, with: error}
  - {at: 2h3m, do: say, who: ann, what: Backup, with: ack, via: link}
  - {at: 3h, do: recover, what: Backup, via: lost}
  - {at: 1d1h, do: break, what: Backup, with: error}
