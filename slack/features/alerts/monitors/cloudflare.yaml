title: Cloudflare
hint: Add a webhook destination. Most notifications have no resolution, so set the service's close_after.
mapping:
  when:
    - {policy_id: "*", text: "*"}
    - {alert_type: "*", data.health_check_id: "*", text: "*"}
    - {text: "hello world*cloudflare*"}
  title: {from: "${text}", regex: '[^\n]+'}
  key: ["health check ${data.health_check_id}", "${alert_correlation_id}", "${policy_id} ${text}"]
  kind: {from: &event ["${data.health_check_id} ${data.status}", "${alert_event}"], map: {"*_start": once, "*healthy": once, "*": events}}
  status: {from: *event, map: {"*_end": resolved, "* healthy": resolved, "*": firing}}
  severity: {from: ["${policy_id}", "${alert_type}"], map: {"": info, "*": ""}}
  description: ${text}
  labels: {type: "${alert_type}", policy: "${name}"}
former_key: ["${alert_correlation_id}", "${policy_id} ${text}"]
tests:
  - body:
      alert_type: health_check_status_notification
      text: web is Unhealthy
      data: {health_check_id: h, status: Unhealthy}
    title: web is Unhealthy
    other: {text: mail is Unhealthy, data: {health_check_id: i}}
    repeat: {text: "web is Unhealthy\nReason: timeout"}
    recovery: {policy_id: p1, text: web is Healthy, data: {status: Healthy}}
  - body: {policy_id: p1, alert_type: origin, text: The origin of shop fails, ts: 1}
    title: The origin of shop fails
    repeat: {ts: 2}
    other: {text: The origin of mail fails}
