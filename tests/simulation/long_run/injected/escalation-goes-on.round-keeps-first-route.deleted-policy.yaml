# The route for office hours names a policy that is gone, and no round is repeated. The person on
# call gets the alert when those hours end.
length: 19h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, bob: {contacts: [{ntfy: bob}]}}
  policies:
    night: {steps: [{notify: [{person: ann}]}]}
    office: {steps: [{notify: [{person: bob}]}]}
  services:
    shop: {policy: night, routes: [{hours: {zone: UTC, from: "09:00", to: "17:07"}, policy: office}]}
  safeguards: {repeat_after: never}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1h, do: apply, value: {policies: {office: null}}}
  - {at: 16h, do: break, what: Disk, with: error}
