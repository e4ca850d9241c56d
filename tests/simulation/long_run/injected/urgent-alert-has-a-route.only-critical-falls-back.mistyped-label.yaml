# The label that names the service is mistyped.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
  alerts: {rules: [{service: {label: team}}]}
  safeguards: {fallback: web}
senders: {mon: {format: generic, repeat: 15m}}
problems: {Disk: {sender: mon, labels: {team: shpo}}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
