# An alert in Opsgenie's format has no priority, and the only rule lists priorities.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  alerts: {rules: [{match: {severity: [P1, P2, P3]}, page: web}]}
senders: {mon: {format: opsgenie}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk}
