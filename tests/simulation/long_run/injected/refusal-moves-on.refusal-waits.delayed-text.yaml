# Ann's push is refused, and her text has a delay.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}, {sms: "+15005550101", after: 5m}]}
    bob: {contacts: [{ntfy: bob}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: refuse-address, who: ann, what: ntfy, for: 1h}
  - {at: 2m, do: break, what: Disk, with: error}
