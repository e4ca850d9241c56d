title: Anything that sends PagerDuty events
hint: Change the sender's URL and its key.
path: /v2/enqueue
snippet: |-
  URL: ${url}
  Routing key: ${token}
routing_key: true
has_run: true
when: {event_action: [trigger, acknowledge, resolve]}
tests:
  - body: {event_action: trigger, dedup_key: s, payload: {summary: Shop is down, severity: error}}
    title: Shop is down
    severity: error
    other: {dedup_key: t}
    repeat: {payload: {summary: Shop answers 503}}
    recovery: {event_action: resolve, payload: null}
