title: Kapacitor
hint: Add .post('URL') to the alert node. Give each task's alerts an id of their own.
mapping:
  when: {level: [ok, info, warn*, crit*], id: "*", message: "*", project_slug: ""}
  title: ${message}
  key: ${id}
  kind: once
  status: {from: "${level}", map: {ok: resolved, "*": firing}}
  severity: ${level}
  labels_from: ${data.series.0.tags}
tests:
  - body: {id: "cpu:host=a", message: CPU is busy, level: CRITICAL}
    title: CPU is busy
    severity: CRITICAL
    other: {id: "cpu:host=b"}
    repeat: {message: CPU is 99% busy}
    recovery: {level: OK, message: CPU is fine}
