title: Netdata Cloud
hint: Add a Webhook configuration. Its test arrives as a quiet alert with the verification token.
mapping:
  when:
    - {chart: "*", alert: "*", severity: "*"}
    - {status.reachable: "*", host: "*"}
    - {token: "*", message: "*test*"}
    - {token: "*", title: test notification}
  title: ["${message}", "${alert}", "${host} is unreachable", "${title}"]
  # Without a host, the end of the message names the node.
  key:
    - ${host} ${chart} ${alert}
    - {from: "${chart} ${alert}\n${message}", regex: '^([^\n]+)\n.* on (\S+)$', as: '\2 \1'}
    - ${chart} ${alert}
    - ${host}
  kind: {from: "${token}", map: {"": once, "*": events}}
  status:
    from: ["${status.reachable}", "${severity}"]
    map: {"true": resolved, clear: resolved, "*": firing}
  severity: [{from: "${token}", regex: ., as: info}, "${severity}"]
  description: ["The verification token is ${token}", "${info}"]
  url: ["${alert_url}", "${url}"]
  labels: {host: "${host}", chart: "${chart}", space: "${space}"}
tests:
  - body: {message: Disk is full on db-1, alert: disk, chart: disk.root, severity: critical}
    title: Disk is full on db-1
    severity: critical
    other: {message: Disk is full on db-2}
    repeat: {message: Disk is 99% full on db-1}
    recovery: {message: Disk has recovered on db-1, severity: clear}
  - body: {message: db-1 is unreachable, host: db-1, severity: critical, status: {reachable: false}}
    title: db-1 is unreachable
    severity: critical
    other: {host: db-2}
    recovery: {severity: info, status: {reachable: true}}
  - body: {title: Test Notification, message: This is a test., token: abc}
    title: This is a test.
    severity: info
    other: {message: This is another test.}
