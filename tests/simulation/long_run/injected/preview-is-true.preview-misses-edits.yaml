# A service with a firing alert gets another policy.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}, db: {steps: [{notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 10m, do: apply, value: {services: {shop: {policy: db}}}}
