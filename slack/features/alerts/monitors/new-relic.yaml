title: New Relic
hint: Add a Webhook destination, and use it in a workflow with the default payload.
mapping:
  when:
    - {issueUrl: "*", state: "*"}
    - {incident_id: "*", condition_name: "*", current_state: "*"}
  title: ["${title}", "${condition_name}"]
  key: ["${id}", "${incident_id}"]
  kind: once
  status:
    from: ["${state}", "${current_state}"]
    map: {closed: resolved, acknowledged: ignore, "*": firing}
  severity: ["${severity}", "${priority}"]
  description: ["${details}", "${description}"]
  url: ["${issueUrl}", "${incident_url}"]
  labels:
    entity: ${impactedEntities.0}
    policy: ["${alertPolicyNames.0}", "${policy_name}"]
  labels_from: ${labels}
tests:
  - body:
      id: i1
      issueUrl: https://example.com/i1
      title: Shop is slow
      priority: CRITICAL
      state: CREATED
    title: Shop is slow
    severity: CRITICAL
    repeat: {state: ACTIVATED}
    other: {id: i2}
    recovery: {state: CLOSED}
