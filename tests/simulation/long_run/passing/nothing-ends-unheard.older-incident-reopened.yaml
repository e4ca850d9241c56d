# A key has had two incidents. The first is reopened, and the second is resolved.
length: 4d
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{person: bob}]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: critical}
  - {at: 2m, do: recover, what: Disk, via: lost}
  - {at: 3m, do: say, who: ann, what: Disk, with: resolve anyway, via: incident}
  - {at: 2h, do: break, what: Disk, with: critical}
  - {at: 2h1m, do: recover, what: Disk, via: lost}
  - {at: 3h, do: say, who: ann, what: Disk, with: reopen, via: incident}
  - {at: 3d, do: say, who: ann, what: Disk, with: resolve anyway, via: incident}
  - {at: 3d14h, do: break, what: Disk, with: critical}
