title: Graylog
hint: Add an HTTP Notification. Graylog sends no resolutions, so set the service's close_after.
mapping:
  when: {event_definition_id: "*"}
  title: ["${event.message}", "${event_definition_title}"]
  key: ["${event_definition_id} ${event.key}", "${event_definition_id}"]
  severity:
    from: ${event.priority}
    map: {"0": info, "1": info, "2": warning, "3": error, "4": critical, "*": ""}
  description: ${event_definition_description}
  labels_from: ["${event.fields}", "${event.group_by_fields}"]
tests:
  - body: {event_definition_id: d1, event: {id: e1, key: db-1, message: Failed logins, priority: 3}}
    title: Failed logins
    severity: error
    repeat: {event: {id: e2}}
    other: {event: {key: db-2}}
