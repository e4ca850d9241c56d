title: Sentry
hint: Create an internal integration with this webhook URL, and turn on its alert action.
path: /api/v1/alerts/sentry
# An internal integration's issue alerts, metric alerts and issues, and the older webhook plug-in.
mapping:
  when:
    - {action: "*", installation.uuid: "*"}
    - {action: "*", data.event.issue_id: "*"}
    - {action: "*", data.metric_alert.id: "*"}
    - {action: "*", data.issue.id: "*"}
    - {project_slug: "*", id: "*"}
  title:
    - ${data.metric_alert.alert_rule.name}
    - ${data.description_title}
    - ${data.event.title}
    - ${data.issue.title}
    - ${event.title}
    - ${message}
  key:
    - metric-${data.metric_alert.alert_rule.id}
    - metric-${data.metric_alert.id}
    - issue-${data.event.issue_id}
    - issue-${data.issue.id}
    - issue-${id}
  kind: {from: "${data.metric_alert.id}", map: {"": events, "*": once}}
  status:
    from: ${action}
    map:
      triggered: firing
      critical: firing
      warning: firing
      resolved: resolved
      ignored: resolved
      archived: resolved
      "": firing
      "*": ignore
  severity:
    from: ["${data.event.level}", "${data.issue.level}", "${level}", "${action}"]
    map: {triggered: error}
  description: ["${data.description_text}", "${data.event.culprit}", "${culprit}"]
  url: ["${data.web_url}", "${data.event.web_url}", "${data.issue.web_url}", "${url}"]
  failing_since: ${data.metric_alert.date_started}
  labels:
    # An issue alert has only the project's number. Its slug is in the event's address.
    project:
      all:
        - {from: "${data.event.url}", regex: "/projects/[^/]*/([^/]+)"}
        - - ${data.metric_alert.alert_rule.projects.0}
          - ${project_slug}
          - ${data.issue.project.slug}
          - ${data.event.project}
    environment: ${data.metric_alert.alert_rule.environment}
    rule: ${data.triggered_rule}
  labels_from: ["${data.event.tags}", "${event.tags}"]
tests:
  - body: {action: triggered, data: {event: {issue_id: "7", title: KeyError, level: error}}}
    title: KeyError
    severity: error
    other: {data: {event: {issue_id: "8"}}}
    repeat: {data: {event: {title: KeyError in line 9}}}
    recovery: {action: resolved, data: {event: null, issue: {id: "7"}}}
  - body: {id: "9", project_slug: shop, message: Timeout, level: warning}
    title: Timeout
    severity: warning
    other: {id: "10"}
