title: Site24x7
hint: Add a Webhook integration that uses POST and sends the incident parameters.
mapping:
  when: {MONITOR_ID: "*", MONITORNAME: "*", STATUS: "*"}
  title: "${MONITORNAME}: ${STATUS}"
  key: ${MONITOR_ID}
  kind: once
  status: {from: "${STATUS}", map: {up: resolved, "*": firing}}
  severity: {from: "${STATUS}", map: {down: critical, critical: error, trouble: warning, "*": ""}}
  description: ${INCIDENT_REASON}
  url: ${MONITOR_DASHBOARD_LINK}
  labels_from: ${TAGS}
tests:
  - body: {MONITOR_ID: 123456000000000001, MONITORNAME: Shop, STATUS: DOWN}
    title: "Shop: DOWN"
    severity: critical
    other: {MONITOR_ID: 123456000000000002}
    repeat: {INCIDENT_REASON: timeout}
    recovery: {STATUS: UP}
