# A rule with `notify: false` is added while Ann is being paged.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 3m, do: apply, value: {alerts: {rules: [{match: {severity: error}, notify: false}]}}}
