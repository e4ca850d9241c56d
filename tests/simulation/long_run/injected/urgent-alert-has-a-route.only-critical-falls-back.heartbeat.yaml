# A heartbeat has the default severity and no service.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
  heartbeats: {backup: {every: 1h}}
  safeguards: {fallback: web}
senders: {job: {format: heartbeat, repeat: 1h}}
problems: {Job: {sender: job, key: backup}}
events:
  - {at: 10m, do: break, what: Job}
