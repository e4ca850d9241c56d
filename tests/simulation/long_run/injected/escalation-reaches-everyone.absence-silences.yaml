# Both people of the policy are away.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: go-away, who: ann, for: 1d}
  - {at: 2m, do: go-away, who: bob, for: 1d}
  - {at: 5h, do: break, what: Disk, with: error}
