# An alert pages two policies, and Ann presses her link.
length: 1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    web: {steps: [{notify: [{person: ann}]}]}
    data: {steps: [{notify: [{person: bob}]}], repeat: 1}
  services: {shop: {policy: web}}
  alerts: {rules: [{page: data}]}
senders: {mon: {format: generic, repeat: 15m, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
