# An alert pages again if it is still reported after someone has resolved its incident.
length: 2h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: alertmanager, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, labels: {team: shop}}, Queue: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: say, who: ann, what: Disk, with: resolve anyway, via: incident}
