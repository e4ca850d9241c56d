title: Datadog
hint: Add a webhook in the Webhooks integration, and name it as @webhook-NAME in each monitor.
# The id is new in each notification. The title is "[P1] [Triggered on {host:a}] Name".
mapping:
  when:
    - {org.id: "*", title: "*"}
    - {alert_transition: "*", title: "*"}
    - {event_type: "*", last_updated: "*", title: "[*]*"}
  title: &name
    - {from: "${title}", regex: '^(?:\[P\d\] )?\[[a-z -]+? on \{?(.*?)\}?\] (.+)', as: '\2 (\1)'}
    - {from: "${title}", regex: '^(?:\[P\d\] )?\[[a-z -]+\] (.+)'}
    - ${title}
  key:
    - ${alert_id} ${alert_scope}
    - *name
  kind: once
  status:
    from: ["[${alert_transition}]", "${title}"]
    regex: '^(?:\[P\d\] )?\[([a-z-]+)'
    map: {recovered: resolved, "*": firing}
  severity:
    - ${severity}
    - {from: "${title}", regex: '^(?:\[P\d\] )?\[(?:re-)?warn', as: warning}
    - {from: "${title}", regex: '^\[(P\d)\]'}
    - error
  description: {from: "${body}", regex: '^(?:%%%)?(.*?)(?:%%%)?$'}
  url: ["${link}", "${url}"]
  labels_from:
    - ${labels}
    - ${tags}
    - {from: "${title}", regex: '^(?:\[P\d\] )?\[[a-z -]+ on \{(.*?)\}\]'}
tests:
  - body: {id: "1", event_type: service_check, org: {id: "9"}, title: "[Triggered] Shop"}
    title: Shop
    severity: error
    repeat: {id: "2", title: "[Re-Triggered] Shop"}
    other: {title: "[No Data] Mail"}
    recovery: {id: "3", title: "[Recovered] Shop"}
  - body: {id: "4", org: {id: "9"}, title: "[P1] [Triggered on {host:a}] Load"}
    title: Load (host:a)
    severity: P1
    labels: {host: a}
    other: {title: "[P1] [Triggered on {host:b}] Load"}
    recovery: {title: "[P1] [Recovered on {host:a}] Load"}
  - body: {id: "5", org: {id: "9"}, title: "[P1] [Warn] Disk [Recovered soon]"}
    title: Disk [Recovered soon]
    severity: warning
    other: {title: "[Warn] Memory"}
