# Step 2 rings Bob while his command is on its way, so the command covers that page too.
length: 12m
peers: 3
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    web: {steps: [{notify: [{person: ann}], wait: 5m}, {notify: [{person: bob}]}]}
    data: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}, batch: {policy: data}}
senders: {mon: {format: generic, service: shop}, jobs: {format: generic, service: batch}}
problems: {Disk: {sender: mon}, Queue: {sender: jobs}}
events:
  - {at: 1m, do: break, what: Queue}
  - {at: 2m, do: break, what: Disk}
  - {at: 7m, do: say, who: bob, what: Queue, with: snooze 10m, via: own}
