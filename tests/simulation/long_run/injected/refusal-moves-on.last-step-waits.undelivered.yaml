# Twilio accepts Ann's text, and reports that it was not delivered.
length: 1h
setup:
  people: {ann: {contacts: [{sms: "+15005550101"}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    web: {steps: [{notify: [{person: ann}], wait: 30m}]}
    leads: {steps: [{notify: [{person: bob}]}]}
  services: {shop: {policy: web}}
  safeguards: {fallback: leads}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: lose-messages, who: ann, what: sms, for: 1h}
  - {at: 10m, do: break, what: Disk, with: error}
