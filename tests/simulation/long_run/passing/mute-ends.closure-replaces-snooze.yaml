# Bob snoozes an alert, and then resolves its incident. Only the mute after the closure holds.
length: 20m
setup:
  people: {bob: {contacts: [{ntfy: bob-phone}]}}
  policies: {data: {steps: [{notify: [{person: bob}]}]}}
  services: {search: {policy: data}}
senders: {mon: {format: opsgenie, repeat: 4h, service: search}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: break, what: Disk, with: P1}
  - {at: 2m, do: say, who: bob, what: Disk, with: snooze 30m, via: link}
  - {at: 3m, do: say, who: bob, what: Disk, with: resolve, via: incident}
  - {at: 6m, do: break, what: Disk, with: P2}
