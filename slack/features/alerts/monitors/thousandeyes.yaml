title: ThousandEyes
hint: Add a classic webhook to each alert rule.
# Outages arrive as "Info" unless someone has chosen a severity, so that counts as none.
mapping:
  when: {eventType: ["*alert_notification_*", webhook_test]}
  title:
    - "${alert.ruleName}: ${alert.testName}"
    - "${alert.ruleName}: ${alert.agentName}"
    - ${alert.ruleName}
  key: ${alert.alertId}
  kind: once
  status: {from: "${eventType}", map: {"*_clear": resolved, webhook_test: ignore, "*": firing}}
  severity: {from: "${alert.severity}", map: {info: ""}}
  description: ${alert.ruleExpression}
  url: ${alert.permalink}
tests:
  - body:
      eventType: ALERT_NOTIFICATION_TRIGGER
      alert: {alertId: 7, ruleName: Agent offline, severity: Info}
    title: Agent offline
    other: {alert: {alertId: 8}}
    repeat: {alert: {ruleExpression: Loss > 9%}}
    recovery: {eventType: ALERT_NOTIFICATION_CLEAR}
