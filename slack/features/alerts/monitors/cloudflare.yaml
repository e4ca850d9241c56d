title: Cloudflare
hint: Add a webhook destination. Most notifications have no resolution, so set the service's close_after.
mapping:
  when:
    - {policy_id: "*", text: "*"}
    - {alert_type: "*", data.health_check_id: "*", text: "*"}
    - {alert_type: "*", data.new_health: "*", text: "*"}
    - {text: "hello world*cloudflare*"}
  title: {from: "${text}", regex: '[^\n]+'}
  key:
    - health check ${data.health_check_id}
    - {from: "${data.event_source} ${data.pool_id} ${data.origin_name} ${data.new_health}", regex: '^(origin .+) \w+$'}
    - {from: "${data.event_source} ${data.pool_id} ${data.new_health}", regex: '^(pool .+) \w+$'}
    - ${alert_correlation_id}
    - ${policy_id} ${text}
  kind:
    from: &event ["${data.health_check_id} ${data.status}", "${data.pool_id} ${data.new_health}", "${alert_event}"]
    map: {"*_start": once, "*healthy": once, "*": events}
  status: {from: *event, map: {"*_end": resolved, "* healthy": resolved, "*": firing}}
  severity: {from: ["${policy_id}", "${alert_type}"], map: {"": info, "*": ""}}
  description: ${text}
  labels: {type: "${alert_type}", policy: "${name}"}
tests:
  - body:
      alert_type: health_check_status_notification
      text: web is Unhealthy
      data: {health_check_id: h, status: Unhealthy}
    title: web is Unhealthy
    other: {text: mail is Unhealthy, data: {health_check_id: i}}
    repeat: {text: "web is Unhealthy\nReason: timeout"}
    recovery: {policy_id: p1, text: web is Healthy, data: {status: Healthy}}
  - body:
      alert_type: load_balancing_health_alert
      text: The origin web-1 is Unhealthy
      data: {event_source: origin, pool_id: p, origin_name: web-1, new_health: Unhealthy}
    title: The origin web-1 is Unhealthy
    other: {text: The pool shop is Unhealthy, data: {event_source: pool}}
    recovery: {text: The origin web-1 is Healthy, data: {new_health: Healthy}}
  - body: {policy_id: p1, alert_type: origin, text: The origin of shop fails, ts: 1}
    title: The origin of shop fails
    repeat: {ts: 2}
    other: {text: The origin of mail fails}
