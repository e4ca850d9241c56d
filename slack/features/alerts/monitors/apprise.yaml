title: Apprise
hint: Use the address jsons://x:TOKEN@HOST/api/v1/alerts/generic. The type `success` resolves the alert with the same title.
snippet: |-
  The address, with jsons:// in place of https://
  ${url_with_password}
# A script can send the same fields, and resolve with a status. So these alerts have the keys of the
# source `generic`. Apprise's type is "info" unless the sender chooses one, so that counts as none.
generic: true
mapping:
  when:
    - {type: [info, success, warning, failure], title: "*", message: "*", state: "", ruleName: ""}
    - {type: [info, success, warning, failure], version: "1.0", message: "*"}
  title: ["${title}", "${message}"]
  status: {from: "${type}", map: {success: resolved, "*": firing}}
  severity:
    - {from: "${type}", map: {failure: critical, "*": ""}}
    - {from: "${version} ${type}", regex: '^1\.0 (warning)$'}
  description: ["${description}", "${message}"]
  url: ${url}
  runbook_url: ${runbook_url}
tests:
  - body: {title: Backup failed, message: 3 files are left, type: failure}
    title: Backup failed
    severity: critical
    other: {title: Report failed}
    repeat: {message: 5 files are left}
    recovery: {type: success, message: Done}
  - body: {version: "1.0", title: "", message: Disk is full, type: info}
    title: Disk is full
    other: {message: Queue is full, type: warning}
