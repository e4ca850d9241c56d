title: Anything that sends Opsgenie alerts
hint: >-
  Change the sender's URL and its key. If its own URL has no path, leave out v2/alerts. By default,
  P1, P2 and alerts without a priority are urgent. P3 to P5 are quiet: they wake nobody and do not
  escalate. Edit the service to change that.
path: /v2/alerts
snippet: |-
  URL: ${url}
  API key: ${token}
has_run: true
when:
  - {alias: "*", message: "*"}
  - {priority: [p1, p2, p3, p4, p5], message: "*"}
tests:
  - body: {message: Shop is down, alias: s, priority: P2}
    title: Shop is down
    severity: P2
    other: {alias: t}
    repeat: {description: status 503}
