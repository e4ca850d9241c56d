# An alert without a service has a word that Muster does not know.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  alerts: {rules: [{match: {severity: critical}, page: web}]}
  safeguards: {fallback: web}
senders: {mon: {format: generic, repeat: 15m}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: DOWN}
