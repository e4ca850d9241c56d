# At night, the alert pages two policies. By day, its service's route and its rule name the same
# one, so the end of the other's acknowledgement rings nobody.
length: 13h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    night: {steps: [{notify: [{person: ann}]}], ack_timeout: 10h}
    data: {steps: [{notify: [{person: bob}]}]}
  alerts: {rules: [{page: data}]}
  services:
    shop: {policy: night, routes: [{hours: {zone: UTC, from: "09:00", to: "17:00"}, policy: data}]}
senders: {mon: {format: generic, repeat: 1h, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1h, do: break, what: Disk, with: error}
  - {at: 1h1m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 1h2m, do: say, who: bob, what: Disk, with: ack, via: link}
