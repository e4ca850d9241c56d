title: Axiom
hint: Add a notifier of the type Custom Webhook, with the default body.
mapping:
  when: {event.monitorID: "*", action: "*"}
  title: {from: "${event.title}", regex: "^(?:Triggered: )?(.+)"}
  key: ["${event.monitorID} ${event.groupValues}", "${event.monitorID}"]
  kind: once
  status: {from: "${action}", map: {closed: resolved, "*": firing}}
  description: ["${event.body}", "${event.description}"]
tests:
  - body: {action: Open, event: {monitorID: m1, title: "Triggered: Errors"}}
    title: Errors
    other: {event: {monitorID: m2}}
    repeat: {event: {body: 9 errors}}
    recovery: {action: Closed, event: {title: "Resolved: Errors"}}
