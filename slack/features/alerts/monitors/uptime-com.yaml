title: Uptime.com
hint: Add a Custom Postback URL integration, and assign it to a contact.
mapping:
  when: {event: "*", data.service.id: "*"}
  title: ${data.service.name} is failing
  key: ${data.service.id}
  kind: once
  status: {from: "${event}", map: {alert_cleared: resolved, "*": firing}}
  severity: ${data.alert.state}
  description: ["${data.alert.short_output}", "${data.alert.output}"]
  url: ${data.links.alert_details}
  labels_from: ${data.service.tags}
tests:
  - body: {event: alert_raised, data: {service: {id: 4, name: Shop}, alert: {state: CRITICAL}}}
    title: Shop is failing
    severity: CRITICAL
    other: {data: {service: {id: 5}}}
    repeat: {data: {alert: {output: timeout}}}
    recovery: {event: alert_cleared, data: {alert: {state: OK}}}
