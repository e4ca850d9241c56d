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
tests:
  - body:
      groupKey: shop
      status: firing
      alerts: [{labels: {alertname: ShopDown, severity: error}, startsAt: "2026-03-01T14:00:00Z"}]
    title: ShopDown
    severity: error
    other: {groupKey: mail}
    recovery: {status: resolved}
