title: The Netdata agent
hint: Set DEFAULT_RECIPIENT_EMAIL in health_alarm_notify.conf to the address NAME+SERVICE@DOMAIN of Muster's mailbox.
# The subject and the text say the same as the headers, which an alert does not keep.
mail:
  has_run: true
  when:
    - {headers.x-netdata-alert-name: "*"}
    - {state: [warning, critical, clear], text: "*notification generated on *"}
  key:
    - ${headers.x-netdata-host} ${headers.x-netdata-chart} ${headers.x-netdata-alert-name}
    - from: "${topic}\n${text}"
      regex: '^([^\s,]+)[^\n]* on (\S+)\n.*?\nChart +: (\S+)'
      as: \2 \3 \1
  kind: once
  status: {from: &state ["${headers.x-netdata-severity}", "${state}"], map: {clear: resolved, "*": firing}}
  severity: {from: *state}
  labels:
    host: ${headers.x-netdata-host}
    chart: ${headers.x-netdata-chart}
    classification: ${headers.x-netdata-classification}
tests:
  - mail: "Subject: Critical, queue = 90 jobs, on db-1\nX-Netdata-Severity: critical\nX-Netdata-Alert-Name: queue\nX-Netdata-Chart: jobs.gauge\nX-Netdata-Host: db-1\n\n"
    title: Critical, queue = 90 jobs, on db-1
    severity: critical
    labels: {host: db-1}
    other: "Subject: Critical, queue = 90 jobs, on db-1\nX-Netdata-Severity: critical\nX-Netdata-Alert-Name: queue\nX-Netdata-Chart: mail.gauge\nX-Netdata-Host: db-1\n\n"
    repeat: "Subject: Critical, queue = 95 jobs, on db-1\n\ndb-1 is critical\nChart   : jobs.gauge\nNotification generated on db-1"
    recovery: "Subject: Clear, queue (alarm was raised for 2 minutes), on db-1\nX-Netdata-Severity: clear\nX-Netdata-Alert-Name: queue\nX-Netdata-Chart: jobs.gauge\nX-Netdata-Host: db-1\n\n"
