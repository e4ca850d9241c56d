title: Nagios
hint: Give a contact the address NAME+SERVICE@DOMAIN of Muster's mailbox, and the stock commands.
mail:
  has_run: true
  when: {sent_subject: {regex: '\*\* \w+ (?:host|service) alert: .+ is \w+ \*\*'}}
  key: {from: "${subject}", regex: '\*\* \w+ (.+) is \w+ \*\*$'}
  kind: once
  # Nagios sends no problem after a downtime or a period of flapping in which one has begun.
  status:
    from: ${subject}
    regex: '\*\* (\w+) .+ is (\w+) \*\*$'
    as: \1 \2
    map:
      "recovery *": resolved
      "* ok": resolved
      "* up": resolved
      "acknowledgement *": ignore
      "downtimestart *": ignore
      "*": firing
  severity: {from: "${subject}", regex: ' is (critical|warning) \*\*$'}
  labels:
    host: {from: "${subject}", regex: '(?:service alert: ([^/]+)/.+|host alert: (.+)) is \w+ \*\*$', as: \1\2}
tests:
  - mail: "From: nagios@example.com\nSubject: ** PROBLEM Service Alert: db/Disk is CRITICAL **\n\n98% full"
    title: "** PROBLEM Service Alert: db/Disk is CRITICAL **"
    severity: CRITICAL
    labels: {host: db}
    other: "From: nagios@example.com\nSubject: ** PROBLEM Service Alert: web/Disk is CRITICAL **\n\n"
    repeat: "From: nagios@example.com\nSubject: ** PROBLEM Service Alert: db/Disk is CRITICAL **\n\nIt is full"
    notice: "From: nagios@example.com\nSubject: ** ACKNOWLEDGEMENT Service Alert: db/Disk is CRITICAL **\n\n"
    recovery: "From: nagios@example.com\nSubject: ** RECOVERY Service Alert: db/Disk is OK **\n\n"
  - mail: "Subject: ** PROBLEM Host Alert: db is DOWN **\n\n"
    title: "** PROBLEM Host Alert: db is DOWN **"
    other: "Subject: ** PROBLEM Host Alert: web is DOWN **\n\n"
    recovery: "Subject: [External Email] ** FLAPPINGSTOP Host Alert: db is UP **\n\n"
