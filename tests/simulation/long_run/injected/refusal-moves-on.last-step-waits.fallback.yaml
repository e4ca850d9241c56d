# The only person of a policy with three rounds cannot be reached.
length: 1h
setup:
  people: {ann: {contacts: [{sms: "+15005550101"}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    web: {steps: [{notify: [{person: ann}], wait: 10m}], repeat: 2}
    managers: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: managers}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: refuse-address, who: ann, what: sms, for: 1h}
  - {at: 2m, do: break, what: Disk, with: error}
