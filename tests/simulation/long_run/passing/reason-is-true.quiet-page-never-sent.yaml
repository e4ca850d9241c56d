# Ann takes only urgent pages. Her `ack` does not cover the quiet alerts that she was never sent.
length: 20m
setup:
  people: {ann: {contacts: [{webhook: true, urgent_only: true}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems:
  Disk: {sender: mon}
  Minor1: {sender: mon}
  Minor2: {sender: mon}
  Minor3: {sender: mon}
  Minor4: {sender: mon}
  Minor5: {sender: mon}
  Minor6: {sender: mon}
events:
  - {at: 1m5s, do: break, what: Minor1, with: warning}
  - {at: 1m10s, do: break, what: Minor2, with: warning}
  - {at: 1m15s, do: break, what: Minor3, with: warning}
  - {at: 1m20s, do: break, what: Minor4, with: warning}
  - {at: 1m25s, do: break, what: Minor5, with: warning}
  - {at: 1m30s, do: break, what: Minor6, with: warning}
  - {at: 2m, do: break, what: Disk, with: error}
  - {at: 3m, do: say, who: ann, what: Disk, with: ack, via: own}
