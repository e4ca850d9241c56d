# A second text is beyond the cap, so no provider sees it. Its page is answered before it is sent.
length: 7h
cap: 1
setup:
  people:
    ann: {contacts: [{sms: "+15005550101"}]}
    bob: {operator: true, contacts: [{ntfy: bob}]}
  policies:
    web: {steps: [{notify: [{person: bob}], wait: 1m}, {notify: [{person: ann}]}]}
    managers: {steps: [{notify: [{person: ann}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: managers}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}, Queue: {sender: mon}}
events:
  - {at: 1h1m, do: break, what: Disk, with: critical}
  - {at: 1h3m, do: say, who: ann, what: Disk, with: ack, via: alert}
  - {at: 1h8m, do: break, what: Queue, with: critical}
  - {at: 1h11m, do: say, who: ann, what: Queue, with: ack, via: alert}
