# Uptime Kuma dates a second outage, after it has sent no recovery.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: uptime-kuma, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk}
  - {at: 2m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 1h, do: recover, what: Disk, via: lost}
  - {at: 5h, do: break, what: Disk}
