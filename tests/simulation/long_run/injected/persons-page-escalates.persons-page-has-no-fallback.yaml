# Nobody answers a person's page of a service. The fallback gets it too, and then it ends.
length: 5h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{sms: "+15005550101"}]}, cy: {contacts: [{ntfy: cy}]}}
  policies:
    web: {steps: [{notify: [{person: ann}]}]}
    leads: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: leads}
events:
  - {at: 10m, do: page, who: cy, what: shop, with: CannotPay, for: 4h}
