title: Graylog
hint: Add an HTTP Notification. Graylog sends no resolutions, so set the service's close_after.
vague_key: true
mapping:
  when: {event_definition_id: "*"}
  title: ["${event.message}", "${event_definition_title}"]
  key:
    - from: ["${event_definition_id} ${event.key} ${event.group_by_fields}", "${event_definition_id} ${event.group_by_fields}"]
      regex: '.* \{.+\}$'
    - ${event_definition_id} ${event.key}
    - ${event_definition_id}
  severity:
    from: ${event.priority}
    map: {"0": info, "1": info, "2": warning, "3": error, "4": critical, "*": ""}
  description: ${event_definition_description}
  labels_from: ["${event.fields}", "${event.group_by_fields}"]
tests:
  - body:
      event_definition_id: d1
      event: {id: e1, key: "", message: "Errors: db-1 - count()=5", priority: 3, group_by_fields: {source: db-1}}
    title: "Errors: db-1 - count()=5"
    severity: error
    other: {event: {message: "Errors: db-2 - count()=5", group_by_fields: {source: db-2}}}
    repeat: {event: {id: e2, message: "Errors: db-1 - count()=9"}}
  - body: {event_definition_id: d1, event: {key: db-1, message: Failed logins, group_by_fields: {}}}
    title: Failed logins
    repeat: {event: {group_by_fields: null}}
    other: {event: {key: db-2}}
