title: A script for Grafana OnCall's formatted webhook
hint: Replace the integration's URL, with `grafana-oncall` in place of `generic` if a body can lack `state`.
mapping:
  when:
    # A title without a state is Muster's own format, which ignores alert_uid.
    - {alert_uid: "*", state: "*"}
    - {alert_uid: "*", title: ""}
    - {state: [alerting, ok], title: "*", ruleId: "", ruleName: "", alerts.0.startsAt: ""}
    - {state: [alerting, ok], message: "*", ruleId: "", ruleName: "", alerts.0.startsAt: ""}
  title: ["${title}", "${message}", "Alert ${alert_uid}", Alert without a title]
  # Uptime Kuma's notifier for OnCall sends no id, and puts the state into the title.
  key:
    - ${alert_uid}
    - {from: ["${labels}", "${title}"], regex: '^(.+) is (?:down|up)$', as: \1 is down}
  status: {from: "${state}", map: {ok: resolved, "*": firing}}
  description: ["${message}", "${description}"]
  url: ["${link_to_upstream_details}", "${url}"]
  severity: ${severity}
  # OnCall's routes can test any field.
  labels_from: ["${labels}", "${*}"]
tests:
  - body: {alert_uid: u1, title: Shop is down, state: alerting, severity: critical, team: web}
    title: Shop is down
    severity: critical
    labels: {team: web}
    other: {alert_uid: u2}
    repeat: {message: status 503}
    recovery: {state: ok, title: null}
  - body: {title: shop is down, message: status 503, state: alerting}
    title: shop is down
    other: {title: mail is down}
    repeat: {message: timeout}
    recovery: {title: shop is up, state: ok}
