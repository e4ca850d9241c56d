# The snooze of a stale alert ends outside the service's hours.
length: 1d3h32m
setup:
  people: {ann: {}, fay: {contacts: [{ntfy: fay-phone}]}}
  policies: {web: {steps: [{notify: [{person: fay}]}]}}
  services:
    billing:
      policy: web
      hours: {zone: Asia/Kolkata, from: "09:00", to: "22:00", hold_urgent: true}
senders: {monitor6: {format: alertmanager, repeat: 15m, service: billing}}
problems: {Fault147: {key: Group145, labels: {team: search, env: prod}, sender: monitor6}}
events:
  - {at: 10h46m31s, do: break, what: "Fault147", with: "error"}
  - {at: 13h6m50s, do: recover, what: "Fault147", via: "lost"}
  - {at: 21h32m14s, do: say, who: "ann", what: "Fault147", with: "snooze 4h", via: "alert"}
