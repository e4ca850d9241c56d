title: A script
hint: 'To end the alert, send the same with "status": "resolved".'
snippet: |-
  curl -H "Authorization: Bearer ${token}" \
    -d '{"title": "Disk full on db-3"}' \
    ${url}
has_run: true
mapping:
  # Such a body is never taken for a monitor's, whatever else it has. Grafana's has a title and a
  # status too.
  when:
    - {key: "*", title: "*"}
    - {key: "*", status: "*"}
    - {title: "*", severity: "*", alert_uid: "", org.id: ""}
    - {title: "*", labels: "*", alert_uid: "", org.id: ""}
    - {title: "*", status: "*", alerts.0.startsAt: ""}
  title: ${title}
  key: ${key}
  status: ${status}
  severity: ${severity}
  description: ${description}
  url: ${url}
  runbook_url: ${runbook_url}
  labels_from: ${labels}
tests:
  - body: {title: Shop, key: s, status: down, severity: critical, state: ok}
    title: Shop
    severity: critical
    other: {key: t}
    repeat: {title: Shop is slow}
    recovery: {status: Recovered}
  - body: title=Shop+is+down&status=TRIGGERED
    title: Shop is down
    other: title=Mail+is+down&status=PROBLEM
    recovery: title=Shop+is+down&status=up
  - body: title=Disk 100% full&status=down
    title: Disk 100% full
    other: title=Disk at 90%
