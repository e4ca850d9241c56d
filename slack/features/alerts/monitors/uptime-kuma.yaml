title: Uptime Kuma
hint: Add a notification of the type Webhook, with the preset application/json.
path: /api/v1/alerts/uptime-kuma
snippet: |-
  Post URL: ${url}
  Additional Headers: {"Authorization": "Bearer ${token}"}
# A test or a notice about a certificate has only "msg". The monitor's URL can hold a password.
mapping:
  when:
    - {heartbeat.status: "*", monitor.id: "*"}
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
tests:
  - body: {heartbeat: {status: 0, msg: timeout}, monitor: {id: 4, name: Shop}, msg: Down}
    title: Shop is down
    severity: error
    other: {monitor: {id: 5}}
    recovery: {heartbeat: {status: 1}}
