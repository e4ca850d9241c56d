# Ann escalates, and is also in step 2.
length: 1h
setup:
  people:
    ann: {contacts: [{ntfy: ann}]}
    bob: {contacts: [{ntfy: bob}]}
    cy: {operator: true, contacts: [{ntfy: cy}]}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: ann}, {person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: error}
  - {at: 2m, do: say, who: ann, what: Disk, with: escalate, via: link}
