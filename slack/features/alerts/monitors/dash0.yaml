title: Dash0
hint: Add a notification channel of the type Webhook.
mapping:
  when: {type: alert.*, data.issue.id: "*"}
  title: ["${data.issue.summary}", "${data.issue.checkrules.0.name}"]
  key: ${data.issue.id}
  kind: once
  status: {from: "${type}", map: {alert.resolved: resolved, alert.closed: resolved, "*": firing}}
  severity:
    from: ${data.issue.status}
    map: {critical: critical, failed: critical, degraded: warning, "*": ""}
  description: ${data.issue.description}
  url: ${data.issue.url}
  labels_from: ${data.issue.labels}
tests:
  - body:
      type: alert.ongoing
      data:
        issue:
          id: i1
          summary: Shop is slow
          status: degraded
          labels: [{key: service.name, value: {stringValue: shop}}]
    title: Shop is slow
    severity: warning
    labels: {service.name: shop}
    other: {data: {issue: {id: i2}}}
    repeat: {data: {issue: {summary: Shop takes 9 seconds}}}
    recovery: {type: alert.resolved, data: {issue: {status: resolved}}}
