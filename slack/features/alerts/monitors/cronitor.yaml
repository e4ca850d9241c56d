title: Cronitor
hint: Add a Webhook integration to a notification list.
mapping:
  when: {type: [alert, recovery], monitor: "*", id: "*"}
  title: ${monitor} is failing
  key: ["${id} ${environment}", "${id}"]
  kind: once
  status: {from: "${type}", map: {recovery: resolved, "*": firing}}
  description: ${description}
  labels: {environment: "${environment}"}
tests:
  - body: {id: c1, monitor: Backup, type: Alert}
    title: Backup is failing
    other: {id: c2}
    repeat: {description: It is 9 minutes late}
    recovery: {type: Recovery}
