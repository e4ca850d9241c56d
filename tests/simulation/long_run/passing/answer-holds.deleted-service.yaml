# A rule pages for the critical reports of a deleted service. The alert then falls in severity.
length: 2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  alerts: {rules: [{match: {severity: critical}, page: web}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: web}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: apply, value: {services: {shop: null}}}
  - {at: 10m, do: break, what: Disk, with: critical}
  - {at: 12m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 16m, do: break, what: Disk, with: error}
