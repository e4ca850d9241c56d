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
# A message lists a whole group, and says RESOLVED when all of it has ended. The text begins with the
# group's labels. The subject has their values, and then in parentheses whatever else its alerts
# share at the time.
mail:
  has_run: true
  when: {state: [firing, resolved], text: "*view in alertmanager*labels*"}
  key:
    - {from: "${text}", regex: '\d alerts? for\s+(\S+=.*?)\s*View in Alertmanager', as: group \1}
    - {from: "${sent_subject}", regex: '^\[[^\]]*\]\s*(.*?)\s*(?:\([^()]*\))?$', as: group \1}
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
  - mail: "Subject: [FIRING:1] Latency (eu)\n\n1 alert for alertname=Latency region=(eu)\nView in Alertmanager\n[1] Firing\nLabels\nhost = a\nSource"
    title: "[FIRING:1] Latency (eu)"
    other: "Subject: [FIRING:1] Latency (us)\n\n1 alert for alertname=Latency region=(us)\nView in Alertmanager\n[1] Firing\nLabels\nhost = a\nSource"
    recovery: "Subject: [RESOLVED] Latency (eu) (critical)\n\n2 alerts for alertname=Latency region=(eu)\nView in Alertmanager\n[2] Resolved\nLabels\nhost = a\nSource"
