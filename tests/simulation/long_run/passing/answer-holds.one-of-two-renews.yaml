# Two people acknowledge for their own policies, and only one renews.
length: 1d2h
setup:
  alerts: {rules: [{page: data}]}
  people: {ann: {contacts: [{ntfy: ann-phone}]}, bob: {contacts: [{ntfy: bob-phone}]}}
  policies:
    data: {steps: [{notify: [{person: bob}]}]}
    web: {steps: [{notify: [{person: ann}]}]}
  services: {shop: {policy: web}}
senders: {monitor: {format: generic, repeat: 1h, service: shop}}
problems: {Disk: {sender: monitor}}
events:
  - {at: 10m, do: break, what: Disk, with: error}
  - {at: 11m, do: say, who: ann, what: Disk, with: ack, via: link}
  - {at: 12m, do: say, who: bob, what: Disk, with: ack, via: link}
  - {at: 13h, do: say, who: ann, what: Disk, with: ack, via: alert}
