title: Alertmanager
hint: Use this as alertmanager.yml, or add its receiver and a route to yours.
path: /api/v1/alerts/alertmanager
snippet: |
  route:
    receiver: ${service}
    group_by: [alertname]
    group_wait: 5s
    repeat_interval: 15m
  receivers:
    - name: ${service}
      webhook_configs:
        - url: ${url}
          send_resolved: true
          http_config:
            authorization:
              credentials: ${token}
has_run: true
when: {alerts.0.startsAt: "*", orgId: ""}
# A message lists a whole group, and says RESOLVED when all of it has ended. The subject has the
# group's labels, and then in parentheses whatever else its alerts share at the time.
mail:
  has_run: true
  when: {state: [firing, resolved], text: "*view in alertmanager*labels*"}
  key: {from: "group ${topic}", regex: '^(.*?)\s*(?:\(.*)?$'}
  kind: repeats
  status: ${state}
  members:
    in: {from: "${text}", regex: '\] Firing(\n.*?)(?:\n\[\d+\] Resolved\n|$)'}
    each: '(?:^|\n)Labels\n(.*?)\n(?:Annotations|Source)\b'
tests:
  - body:
      groupKey: shop
      status: firing
      alerts: [{labels: {alertname: ShopDown, severity: error}, startsAt: "2026-03-01T14:00:00Z"}]
    title: ShopDown
    severity: error
    other: {groupKey: mail, alerts: [{labels: {alertname: MailDown}, startsAt: "2026-03-01T14:00:00Z"}]}
    repeat: {alerts: [{labels: {alertname: ShopDown, severity: error}, annotations: {value: "9"}, startsAt: "2026-03-01T14:00:00Z"}]}
    recovery: {status: resolved}
  - mail: "Subject: [FIRING:1] Disk (db-1 critical)\n\nView in Alertmanager\n[1] Firing\nLabels\nhost = db-1\nSource"
    title: "[FIRING:1] Disk (db-1 critical)"
    other: "Subject: [FIRING:1] Load (db-1 critical)\n\nView in Alertmanager\n[1] Firing\nLabels\nhost = db-1\nSource"
    repeat: "Subject: [FIRING:1] Disk (critical)\n\nView in Alertmanager\n[1] Firing\nLabels\nhost = db-1\nAnnotations\nused = 99\nSource\n[1] Resolved\nLabels\nhost = db-2\nSource"
    recovery: "Subject: [RESOLVED] Disk (db-2 critical)\n\nView in Alertmanager\n[1] Resolved\nLabels\nhost = db-2\nSource"
