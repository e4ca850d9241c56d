title: Icinga
hint: Give a user the address NAME+SERVICE@DOMAIN of Muster's mailbox, and the stock notifications.
# The subject has display names, which need not be unique. The text has the objects' names.
mail:
  has_run: true
  when:
    sent_subject:
      regex: '\[(?:problem|recovery|acknowledgement|custom|downtime\w+|flapping\w+)\] .+ is (?:ok|warning|critical|unknown|up|down)!'
  key:
    - {from: "${text}", regex: &names '\nWhen: [^\n]*\n(?:Service: +([^\n]+)\n)?Host: +([^\n]+)', as: \2!\1}
    - {from: "${sent_subject}", regex: '^\[\w+\] (.+) is \w+!$'}
  kind: once
  status:
    from: ${sent_subject}
    regex: '^\[(\w+)\] .+ is (\w+)!$'
    as: \1 \2
    map:
      "recovery *": resolved
      flappingend ok: resolved
      flappingend up: resolved
      custom ok: ignore
      custom up: ignore
      flappingstart ok: ignore
      flappingstart up: ignore
      "acknowledgement *": ignore
      "downtime*": ignore
      "*": firing
  severity: {from: "${subject}", regex: ' is (critical|warning)!$'}
  labels: {host: {from: "${text}", regex: *names, as: \2}}
tests:
  - mail: "Subject: [PROBLEM] Disk on db is CRITICAL!\n\nInfo: 98%\n\nWhen: 03:00\nService: disk\nHost:    db-1"
    title: "[PROBLEM] Disk on db is CRITICAL!"
    severity: CRITICAL
    labels: {host: db-1}
    other: "Subject: [PROBLEM] Disk on db is CRITICAL!\n\nInfo: 98%\n\nWhen: 03:01\nService: disk\nHost:    db-2"
    repeat: "Subject: [PROBLEM] Disk on db is CRITICAL!\n\nInfo: full\n\nWhen: 03:30\nService: disk\nHost:    db-1"
    notice: "Subject: [ACKNOWLEDGEMENT] Disk on db is CRITICAL!\n\nInfo: full\n\nWhen: 03:31\nService: disk\nHost:    db-1"
    recovery: "Subject: [RECOVERY] Disk on db is OK!\n\nInfo: 50%\n\nWhen: 04:00\nService: disk\nHost:    db-1"
  - mail: "Subject: [EXTERNAL] [FLAPPINGSTART] Host db is DOWN!\n\n"
    title: "[EXTERNAL] [FLAPPINGSTART] Host db is DOWN!"
    other: "Subject: [PROBLEM] Host web is DOWN!\n\n"
    notice: "Subject: [DOWNTIMEEND] Host db is UP!\n\n"
    recovery: "Subject: EXTERNAL: [FLAPPINGEND] Host db is UP!\n\n"
