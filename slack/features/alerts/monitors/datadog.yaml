title: Datadog
hint: Add a webhook in the Webhooks integration, and name it as @webhook-NAME in each monitor.
# The id is new in each notification. The title is "[P1] [Triggered on {host:a}] Name", and the name
# often has the present value. The body ends with links to the monitor and its group.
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
    - {from: "${body}", regex: '.*/monitors[/#](\d+)\?(?:[^\s)]*&)?group=([^&\s)]+)', as: monitor \1 \2}
    - from: "${title}\n${body}"
      regex: '^(?:\[P\d\] )?\[[a-z -]+?(?: on \{?([^\n]*?)\}?)?\] .*/monitors[/#](\d+)[?/]'
      as: monitor \2 \1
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
  - body:
      org: {id: "9"}
      title: "[Triggered on {host:a}] Disk > 90% (93%)"
      body: "[Status](https://example.com/monitors/41?group=host%3Aa&from_ts=1)"
    title: Disk > 90% (93%) (host:a)
    severity: error
    other:
      title: "[Triggered on {host:b}] Disk > 90% (93%)"
      body: "[Status](https://example.com/monitors/41?group=host%3Ab&from_ts=1)"
    repeat:
      title: "[Re-Triggered on {host:a}] Disk > 90% (95%)"
      body: "See https://example.com/monitors/7?group=x [Status](https://example.com/monitors/41?to_ts=2&group=host%3Aa)"
    recovery: {title: "[Recovered on {host:a}] Disk"}
  - body: {org: {id: "9"}, title: "[Triggered] Errors (7)", body: "[Edit](https://example.com/monitors#42/edit)"}
    title: Errors (7)
    severity: error
    other: {title: "[Triggered on {host:a}] Errors (7)"}
    recovery: {title: "[Recovered] Errors (0)"}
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
