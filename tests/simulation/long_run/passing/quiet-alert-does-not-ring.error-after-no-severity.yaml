# A report without a known severity is urgent. The next says `error`, which this service does not
# wake anyone for.
length: 6h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web, urgent: [SEV1]}}
senders: {mon: {format: generic, repeat: 4h, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: DOWN}
  - {at: 20m, do: break, what: Disk, with: error}
