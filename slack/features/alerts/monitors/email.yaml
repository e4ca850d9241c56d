title: Anything that sends e-mail
hint: >-
  Send it to the mailbox that Muster reads, as NAME+SERVICE@DOMAIN, which needs no token. A mail
  server can also pipe each message into a request.
path: /api/v1/alerts/email
snippet: 'curl -fsS -H "Authorization: Bearer ${token}" --data-binary @- ${url} || exit 75'
has_run: true
# This reads the mail that no other file's `mail` recognizes.
mapping:
  title: ["${subject}", "E-mail from ${from}", E-mail without a subject]
  key: ["${topic}", {from: "${state}", regex: ., as: (only a state)}]
  kind: {from: "${sent_subject}", regex: '^\[firing:\d+', as: repeats}
  status: ${state}
  severity: {from: "${sent_subject}", regex: '^\[?(critical)[\]:]| is (critical|warning)(?: \*\*|!)$', as: \1\2}
  description: ${text}
  labels: {from: "${from}"}
tests:
  - mail: "From: ups@example.com\nSubject: [FIRING] On battery\n\n9 minutes are left"
    title: "[FIRING] On battery"
    other: "From: ups@example.com\nSubject: Recovery failed\n\n"
    repeat: "From: ups@example.com\nSubject: [FIRING] On battery\n\n7 minutes are left"
    recovery: "From: UPS <ups@example.com>\nSubject: Resolved: On battery\n\n"
  - mail: "Subject: [EXTERNAL] Failed: Backup\n\n"
    title: "[EXTERNAL] Failed: Backup"
    repeat: "Subject: Backup\n\n"
    other: "Subject: [Down]: Shop\n\n"
    recovery: "Subject: [EXTERNAL] Backup - OK\n\n"
