title: HetrixTools
hint: Enter this as the webhook of a contact list.
mapping:
  when:
    - {monitor_id: "*", monitor_status: "*"}
    - {monitor_id: "*", resource_usage.resource_type: "*"}
    - {blacklisted_now: "*", monitor: "*"}
  title:
    - ${monitor_name} is short of ${resource_usage.resource_type}
    - ${monitor_name} is offline
    - ${monitor} is on a blocklist
  key: ["${monitor_id} ${resource_usage.resource_type}", "${monitor_id}", "${monitor}"]
  kind: once
  status:
    from: ["${monitor_status}", "${blacklisted_now}"]
    map: {online: resolved, "0": resolved, "*": firing}
  severity: {from: "${monitor_status}", map: {"": warning, "*": ""}}
  description: ${monitor_errors}
  url: ${links.report_link}
  labels: {category: "${monitor_category}"}
tests:
  - body: {monitor_id: m1, monitor_name: Shop, monitor_status: offline}
    title: Shop is offline
    other: {monitor_id: m2}
    repeat: {monitor_errors: timeout}
    recovery: {monitor_status: online}
  - body: [{monitor: mx1.example.com, blacklisted_now: "2"}]
    title: mx1.example.com is on a blocklist
    severity: warning
    other: [{monitor: mx2.example.com, blacklisted_now: "1"}]
    recovery: [{monitor: mx1.example.com, blacklisted_now: "0"}]
