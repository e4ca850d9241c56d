# A job reports at regular intervals for a short while. Ann and Bob sleep through one round.
length: 5h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {cron: {format: generic, repeat: 5m, service: shop}}
problems: {Backup: {sender: cron}}
events:
  - {at: 1m, do: break, what: Backup, with: error}
  - {at: 12m, do: stall, what: cron, for: 5h}
