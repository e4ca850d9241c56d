title: Grafana's legacy alerting
hint: Add a notification channel of the type webhook.
mapping:
  when: {ruleName: "*", state: "*"}
  title: ${ruleName}
  key: ["${ruleId}", "${ruleName}"]
  kind: once
  status: {from: "${state}", map: {ok: resolved, paused: ignore, pending: ignore, "*": firing}}
  description: ${message}
  url: ${ruleUrl}
  labels_from: ${tags}
tests:
  - body: {ruleId: 3, ruleName: Load is high, state: alerting, title: "[Alerting] Load is high"}
    title: Load is high
    other: {ruleId: 4}
    repeat: {message: The load is 9}
    recovery: {state: ok, title: "[OK] Load is high"}
