title: Zabbix
hint: Set these parameters of Zabbix's Opsgenie media type.
path: /v2/alerts
snippet: |-
  opsgenie_api: ${url}
  opsgenie_token: ${token}
has_run: true
# This reads the webhook media type of docs/guides/sources.md. A macro that does not apply to an
# event, such as an internal one, arrives unexpanded.
mapping:
  when: {event_id: "*", event_value: "*"}
  title: ["${event_name}", "${Subject}"]
  key: ${event_id}
  kind: once
  status:
    from: ["${event_value} ${event_update_status}", "${event_value}"]
    map: {"0": resolved, "0 *": resolved, "1 1": ignore, "*": firing}
  severity:
    from: ${event_nseverity}
    map: {"1": info, "2": warning, "3": average, "4": high, "5": disaster, "*": ""}
  description: ["${event_opdata}", "${Message}"]
  url: ${zabbix_url}/tr_events.php?triggerid=${trigger_id}&eventid=${event_id}
  labels: {host: "${host_name}"}
  labels_from: ${event_tags}
tests:
  - body: {event_id: "7", event_name: Disk full, event_value: "1", event_nseverity: "4"}
    title: Disk full
    severity: high
    other: {event_id: "8"}
    recovery: {event_value: "0", event_update_status: "*UNKNOWN*"}
