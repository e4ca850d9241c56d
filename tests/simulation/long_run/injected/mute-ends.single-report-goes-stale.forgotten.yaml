# Uptime Kuma reports once. Ann answers and forgets, and the site stays down.
length: 1d1h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {kuma: {format: uptime-kuma, service: shop}}
problems: {Site: {sender: kuma}}
events:
  - {at: 1m, do: break, what: Site}
  - {at: 2m, do: say, who: ann, what: Site, with: ack, via: link}
