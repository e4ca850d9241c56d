title: Cloudflare
hint: Add a webhook destination. Most notifications have no resolution, so set the service's close_after.
mapping:
  when:
    - {policy_id: "*", text: "*"}
    - {text: "hello world*cloudflare*"}
  title: {from: "${text}", regex: '[^\n]+'}
  key: ["${alert_correlation_id}", "${policy_id} ${text}"]
  kind: {from: "${alert_event}", map: {"*_start": once, "*": events}}
  status: {from: "${alert_event}", map: {"*_end": resolved, "*": firing}}
  severity: {from: "${policy_id}", map: {"": info, "*": ""}}
  description: ${text}
  labels: {type: "${alert_type}", policy: "${name}"}
tests:
  - body: {policy_id: p1, alert_type: origin, text: The origin of shop fails, ts: 1}
    title: The origin of shop fails
    repeat: {ts: 2}
    other: {text: The origin of mail fails}
