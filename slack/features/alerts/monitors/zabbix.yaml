title: Zabbix
hint: Set these parameters of Zabbix's Opsgenie media type.
path: /v2/alerts
snippet: |-
  opsgenie_api: ${url}
  opsgenie_token: ${token}
has_run: true
# This reads the webhook media type of docs/guides/sources.md. A macro that does not apply to an
# event, such as an internal one, arrives unexpanded.
mapping:
  when: {event_id: "*", event_value: "*"}
  title: ["${event_name}", "${Subject}"]
  key: ${event_id}
  kind: once
  status:
    from: ["${event_value} ${event_update_status}", "${event_value}"]
    map: {"0": resolved, "0 *": resolved, "1 1": ignore, "*": firing}
  severity:
    from: ${event_nseverity}
    map: {"1": info, "2": warning, "3": average, "4": high, "5": disaster, "*": ""}
  description: ["${event_opdata}", "${Message}"]
  url: ${zabbix_url}/tr_events.php?triggerid=${trigger_id}&eventid=${event_id}
  labels: {host: "${host_name}"}
  labels_from: ${event_tags}
# Most triggers have the same name on every host.
mail:
  has_run: true
  when:
    - {state: "*", text: "*original problem id:*"}
    - {text: ["problem started at*original problem id:*", "problem has been resolved*original problem id:*"]}
    - {subject: "*updated problem*", text: "*current problem status*"}
  key:
    - {from: "${text}", regex: '\nHost: ([^\n]+).*\nOriginal problem ID: (\d+)', as: \1 problem \2}
    - {from: "${text}", regex: 'Original problem ID: (\d+)', as: problem \1}
  kind: once
  status:
    - {from: "${text}", regex: '^problem started at', as: firing}
    - {from: "${text}", regex: '^problem has been resolved', as: resolved}
    - {from: "${subject}", regex: '(?:^|[\]:] )updated problem', as: ignore}
    - ${state}
  severity: {from: "${text}", regex: '\nSeverity: (disaster|high|average|warning|information)\n'}
  labels: {host: {from: "${text}", regex: '\nHost: ([^\n]+)'}}
tests:
  - body: {event_id: "7", event_name: Disk full, event_value: "1", event_nseverity: "4"}
    title: Disk full
    severity: high
    other: {event_id: "8"}
    repeat: {event_opdata: 99%}
    recovery: {event_value: "0", event_update_status: "*UNKNOWN*"}
  - mail: "Subject: Problem: Queue full\n\nProblem name: Queue full\nHost: db-1\nSeverity: Disaster\nOriginal problem ID: 1"
    title: "Problem: Queue full"
    severity: Disaster
    labels: {host: db-1}
    other: "Subject: Problem: Queue full\n\nProblem name: Queue full\nHost: db-2\nSeverity: Disaster\nOriginal problem ID: 2"
    repeat: "Subject: Problem: Queue full\n\nProblem name: Queue full\nHost: db-1\nSeverity: Disaster\nOperational data: high\nOriginal problem ID: 1"
    notice: "Subject: Updated problem in 5m: Queue full\n\nAnn acknowledged problem\n\nCurrent problem status is PROBLEM"
    recovery: "Subject: Resolved in 20s: Queue full\nContent-Type: text/html\n\n<b>Problem name:</b> Queue full<br><b>Host:</b> db-1<br><b>Severity:</b> Disaster<br><b>Original problem ID:</b> 1<br>"
  - mail: "Subject: Zabbix: Problem: Q\n\nProblem started at 03:00\nHost: db-1\nOriginal problem ID: 11"
    title: "Zabbix: Problem: Q"
    other: "Subject: Zabbix: Problem: Q\n\nProblem started at 03:01\nHost: db-2\nOriginal problem ID: 12"
    recovery: "Subject: Zabbix: Resolved in 20s: Q\n\nProblem has been resolved at 03:02\nHost: db-1\nOriginal problem ID: 11"
