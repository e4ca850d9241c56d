title: Uptime Kuma
hint: Add a notification of the type Webhook, with the preset application/json.
path: /api/v1/alerts/uptime-kuma
snippet: |-
  Post URL: ${url}
  Additional Headers: {"Authorization": "Bearer ${token}"}
# A test, or a notice about a certificate or a domain, has only "msg". The monitor's URL can hold a password.
mapping:
  when:
    - {heartbeat.status: "*", monitor.id: "*"}
    - {heartbeat: "null", monitor: "null", msg: "*"}
    - {msg: ["* testing", "*certificate*expire*"]}
  title: ["${monitor.name} is down", "${msg}"]
  key: ${monitor.id}
  kind: {from: "${heartbeat.status}", map: {"": events, "*": once}}
  status:
    from: ${heartbeat.status}
    map: {"0": firing, "1": resolved, "": firing, "*": ignore}
  severity: {from: "${heartbeat.status}", map: {"": info, "*": error}}
  description: ${heartbeat.msg}
  # Only a check that has changed the state is important. A reminder is not.
  failing_since:
    from: ["${heartbeat.important} ${heartbeat.time}", "true ${heartbeat.time}"]
    regex: ^(?:true|1) (.+)
  labels: {monitor: "${monitor.name}", type: "${monitor.type}", hostname: "${monitor.hostname}"}
  labels_from: ${monitor.tags}
# The subject ends with the result of the latest check.
mail:
  when: {sent_subject: {regex: '\[.+\] \[(?:🔴 down|✅ up)\].*'}}
  key: {from: "${sent_subject}", regex: '^(\[.+?\]) \[(?:🔴 down|✅ up)\]'}
  kind: once
  status: {from: "${subject}", regex: '\] \[(?:🔴|✅) (down|up)\]'}
tests:
  - body: {heartbeat: {status: 0, msg: timeout}, monitor: {id: 4, name: Shop}, msg: Down}
    title: Shop is down
    severity: error
    other: {monitor: {id: 5}}
    repeat: {heartbeat: {msg: status 503}}
    recovery: {heartbeat: {status: 1}}
  - body: {heartbeat: null, monitor: null, msg: Domain name example.com will expire in 21 days}
    title: Domain name example.com will expire in 21 days
    severity: info
    other: {msg: Domain name example.org will expire in 21 days}
  - mail: "Subject: [shop] [🔴 Down] status 503\n\n"
    title: "[shop] [🔴 Down] status 503"
    other: "Subject: [mail] [🔴 Down] status 503\n\n"
    repeat: "Subject: [shop] [🔴 Down] timeout\n\n"
    recovery: "Subject: [shop] [✅ Up] 200 - OK\n\n"
