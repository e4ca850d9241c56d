# A page from before a backup is still its person's own after the restore.
length: 5m
setup:
  people: {cy: {contacts: [{ntfy: cy-phone}]}}
  policies: {web: {steps: [{notify: [{person: cy}]}]}}
  services: {search: {policy: web}}
senders:
  monitor5: {format: alertmanager, repeat: 1h}
  monitor6: {format: generic, repeat: 15m, service: search}
problems:
  Fault144: {key: Group142, labels: {team: search, env: prod}, sender: monitor5}
  Fault150: {labels: {team: billing, env: prod}, sender: monitor6}
events:
  - {at: 1m, do: break, what: "Fault150", with: "error"}
  - {at: 1m3s, do: back-up}
  - {at: 2m3s, do: restore}
  - {at: 3m3s, do: say, who: "cy", what: "Fault144", with: "ack", via: "own"}
