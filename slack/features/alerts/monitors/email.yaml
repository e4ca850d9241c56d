title: Anything that sends e-mail
hint: >-
  Send it to the mailbox that Muster reads, as NAME+SERVICE@DOMAIN, which needs no token. A mail
  server can also pipe each message into a request.
path: /api/v1/alerts/email
snippet: 'curl -fsS -H "Authorization: Bearer ${token}" --data-binary @- ${url} || exit 75'
has_run: true
# A state counts only at the start of the subject, and in brackets or before a colon, because
# "Recovery failed" is no recovery. The first pattern is that of Nagios. A mail server can put
# "[EXTERNAL]" before any subject.
mapping:
  title: ["${subject}", "E-mail from ${from}", E-mail without a subject]
  key:
    - from: &subject ["${from}\n${subject}", "nobody\n${subject}"]
      regex: '^([^\n]*)\n(?:\[ext\w*\] )?\*\* \w+ ((?:host|service) alert: .+) is \w+ \*\*$'
      as: \1 \2
    - from: *subject
      regex: '^([^\n]*)\n(?:\[ext\w*\] )?\[?(?:firing(?::\d+)?|alert(?:ing)?|alarm|problem|triggered|down|failed|failure|critical|error|warning|resolved(?: in [^:]+)?|recovery|recovered|cleared|closed|ok|up)[\]:]:?\s*(.+?)(?: is (?:critical|warning|unknown|down|ok|up)!)?$'
      as: \1 \2
    - {from: *subject, regex: '^([^\n]*)\n(?:\[ext\w*\] )?(.+)$', as: \1 \2}
  kind:
    - {from: "${subject}", regex: '^(?:\[ext\w*\] )?\[firing:\d+', as: repeats}
    - {from: "${subject}", regex: '^(?:\[ext\w*\] )?\*\* \w+ (?:host|service) alert: ', as: once}
  status:
    - from: ${subject}
      regex: '^(?:\[ext\w*\] )?(?:\*\* \w+ (?:host|service) alert: .+ is (?:ok|up) \*\*$|\*\* recovery \w+ alert:|\[?(?:resolved(?: in [^:]+)?|recovery|recovered|cleared|closed|ok|up)[\]:])'
      as: resolved
    - {from: "${subject}", regex: '^(?:\[ext\w*\] )?\*\* (?:acknowledgement|downtimestart) \w+ alert:', as: ignore}
  severity: {from: "${subject}", regex: '^(?:\[ext\w*\] )?\[?(critical)[\]:]| is (critical|warning)(?: \*\*|!)$', as: \1\2}
  description: ${text}
  labels: {from: "${from}"}
tests:
  - body: "From: ups@example.com\nSubject: [FIRING] On battery\n\nSince 03:10"
    title: "[FIRING] On battery"
    other: "From: ups@example.com\nSubject: Recovery failed\n\n"
    recovery: "From: UPS <ups@example.com>\nSubject: Resolved: On battery\n\n"
  - body: "From: nagios@example.com\nSubject: ** PROBLEM Service Alert: db/Disk is CRITICAL **\n\n"
    title: "** PROBLEM Service Alert: db/Disk is CRITICAL **"
    severity: CRITICAL
    other: "From: nagios@example.com\nSubject: ** PROBLEM Host Alert: db is DOWN **\n\n"
    recovery: "From: nagios@example.com\nSubject: ** RECOVERY Service Alert: db/Disk is OK **\n\n"
  - body: "Subject: [EXTERNAL] Failed: Backup\n\n"
    title: "[EXTERNAL] Failed: Backup"
    repeat: "Subject: Backup\n\n"
    other: "Subject: [Down]: Shop\n\n"
    recovery: "Subject: [EXTERNAL] [OK]: Backup\n\n"
  - body: "Subject: ** PROBLEM Host Alert: db is DOWN **\n\n"
    title: "** PROBLEM Host Alert: db is DOWN **"
    other: "Subject: ** PROBLEM Host Alert: web is DOWN **\n\n"
    recovery: "Subject: ** FLAPPINGSTOP Host Alert: db is UP **\n\n"
