# A warning sends no text.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}, {sms: "+15005550101"}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon, labels: {team: shop}}, Queue: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: warning}
