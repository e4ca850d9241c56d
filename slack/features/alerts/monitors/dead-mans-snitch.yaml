title: Dead Man's Snitch
hint: Add a Webhooks integration.
mapping:
  when: {type: snitch.*}
  title: ["${data.snitch.name} is ${data.snitch.status}", "${data.snitch.name} is missing"]
  key: ${data.snitch.token}
  kind: once
  status: {from: "${type}", map: {snitch.reporting: resolved, snitch.paused: ignore, "*": firing}}
  description: ${data.snitch.notes}
  labels_from: ${data.snitch.tags}
tests:
  - body: {type: snitch.missing, data: {snitch: {token: s1, name: Backup}}}
    title: Backup is missing
    other: {data: {snitch: {token: s2}}}
    repeat: {data: {snitch: {status: errored}}}
    recovery: {type: snitch.reporting}
