title: Grafana
hint: Add a contact point with the Webhook integration, and use it in a notification policy.
path: /api/v1/alerts/grafana
snippet: |-
  URL: ${url}
  Authentication Header Scheme: Bearer
  Authentication Header Credentials: ${token}
when: {alerts.0.startsAt: "*", orgId: "*"}
tests:
  - body:
      groupKey: shop
      orgId: 1
      status: firing
      state: alerting
      title: "[FIRING:1] ShopDown"
      alerts: [{labels: {alertname: ShopDown}, startsAt: "2026-03-01T14:00:00Z"}]
    title: ShopDown
    other: {groupKey: mail, alerts: [{labels: {alertname: MailDown}, startsAt: "2026-03-01T14:00:00Z"}]}
    repeat: {alerts: [{labels: {alertname: ShopDown}, values: {A: 9}, startsAt: "2026-03-01T14:00:00Z"}]}
    recovery: {status: resolved, state: ok, title: "[RESOLVED] ShopDown"}
