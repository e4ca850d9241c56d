title: Google Cloud Monitoring
hint: Add a notification channel of the type Webhook, and let policies notify on closure too.
mapping:
  when: {incident.incident_id: "*", incident.state: "*"}
  title: ["${incident.policy_name}", "${incident.summary}"]
  key: ${incident.incident_id}
  kind: once
  status: {from: "${incident.state}", map: {closed: resolved, "*": firing}}
  severity: {from: "${incident.severity}", map: {no severity: ""}}
  description: ["${incident.summary} ${incident.documentation.content}", "${incident.summary}"]
  url: ${incident.url}
  labels: {project: "${incident.scoping_project_id}"}
  labels_from: ["${incident.policy_user_labels}", "${incident.resource.labels}"]
tests:
  - body:
      incident: {incident_id: "0.a", policy_name: Errors, state: open, severity: No severity}
    title: Errors
    other: {incident: {incident_id: "0.b"}}
    repeat: {incident: {summary: 9 errors}}
    recovery: {incident: {state: closed}}
