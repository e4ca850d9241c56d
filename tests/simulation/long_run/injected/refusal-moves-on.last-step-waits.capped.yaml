# Ann has had her one text, so the second alert goes on to the fallback.
length: 1h
cap: 1
setup:
  people: {ann: {contacts: [{sms: "+15005550101"}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    web: {steps: [{notify: [{person: ann}], wait: 30m}]}
    leads: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: leads}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}, Queue: {sender: mon}}
events:
  - {at: 10m, do: break, what: Disk, with: error}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 12m, do: break, what: Queue, with: error}
