title: monit
hint: Add `set alert NAME+SERVICE@DOMAIN` with the address of Muster's mailbox, and keep the mail's format.
# The subject has an event and a service, as in "Connection failed shop". Each kind of test has
# words of its own for its failure and its recovery. Tests of resources and of ports share an event,
# so their descriptions tell them apart.
mail:
  has_run: true
  when: {sent_subject: {regex: 'monit alert -- .+'}}
  key:
    - from: &event ["${subject}\n${text}\nHost: -\n", "${subject}\n\nHost: -\n"]
      regex: '-- +resource limit \w+ ([^\n]+).*?\sHost: +(\S+).*?Description: +((?:total )?(?:cpu \S+|loadavg[^(\n]*\([^)]*\)|\w+))'
      as: \2 \1 \3
    - from: *event
      regex: '-- +connection (?:failed|succeeded) ([^\n]+).*?\sHost: +(\S+).*?Description: [^\n]*?(\[[^\]]*\]:\d+)'
      as: \2 \1 \3
    - {from: *event, regex: '-- +(?:does exist|exists not) ([^\n]+).*?\sHost: +(\S+)', as: \2 \1 absence}
    - {from: *event, regex: '-- +(?:does not exist|exists) ([^\n]+).*?\sHost: +(\S+)', as: \2 \1 existence}
    - {from: *event, regex: '-- +([^\n]+?) (?:not )?changed ([^\n]+).*?\sHost: +(\S+)', as: \3 \2 \1 changed}
    - {from: *event, regex: '-- +(?:invalid type|type succeeded) ([^\n]+).*?\sHost: +(\S+)', as: \2 \1 type}
    - {from: *event, regex: '-- +timeout (?:recovery )?([^\n]+).*?\sHost: +(\S+)', as: \2 \1 timeout}
    - from: *event
      regex: '-- +([^\n]+?) (?:failed|succeeded|exceeded|ok|error|down|up|matched|match|doesn.t match) ([^\n]+).*?\sHost: +(\S+)'
      as: \3 \2 \1
  kind: {from: "${subject}", map: {"* changed *": events, "* content match *": events, "*": once}}
  status:
    - {from: "${subject}", regex: '-- +action done ', as: ignore}
    - from: ${subject}
      regex: '-- +(?:exists|link up|timeout recovery|content doesn.t match|\w+(?: (?:access|bytes|flags|instance|limit|packets))? (?:succeeded|ok|not changed)) '
      as: resolved
  # monit reports its own start, stop and reload.
  severity: {from: "${subject}", regex: '-- +monit instance changed ', as: info}
  labels: {host: {from: "${text}", regex: '\sHost: +(\S+)'}}
tests:
  - mail: "Subject: monit alert --  Does not exist flag\n\nService flag\n\tHost:        db-1\n\tDescription: file doesn't exist"
    title: monit alert --  Does not exist flag
    labels: {host: db-1}
    other: "Subject: monit alert --  Does not exist flag\n\nService flag\n\tHost:        db-2\n\tDescription: file doesn't exist"
    repeat: "Subject: monit alert --  Does not exist flag\n\nService flag\n\tHost:        db-1\n\tDescription: still gone"
    notice: "Subject: monit alert --  Action done flag\n\nService flag\n\tHost:        db-1\n\tDescription: restart action done"
    recovery: "Subject: monit alert --  Exists flag\n\nService flag\n\tHost:        db-1\n\tDescription: file exists"
  - mail: "Subject: monit alert --  Resource limit matched db\n\nService db\n\tHost: db\n\tDescription: space free 2% matches resource limit"
    title: monit alert --  Resource limit matched db
    other: "Subject: monit alert --  Resource limit matched db\n\nService db\n\tHost: db\n\tDescription: inode usage 99% matches resource limit"
    recovery: "Subject: monit alert --  Resource limit succeeded db\n\nService db\n\tHost: db\n\tDescription: space free test succeeded"
  - mail: "Subject: monit alert --  Connection failed shop\n\nService shop\n\tHost: a\n\tDescription: failed protocol test [HTTP] at [shop]:80 [TCP/IP] -- refused"
    title: monit alert --  Connection failed shop
    other: "Subject: monit alert --  Connection failed shop\n\nService shop\n\tHost: a\n\tDescription: failed protocol test [HTTP] at [shop]:443 [TCP/IP] -- refused"
    recovery: "Subject: monit alert --  Connection succeeded shop\n\nService shop\n\tHost: a\n\tDescription: connection succeeded to [shop]:80 [TCP/IP]"
  - mail: "Subject: monit alert --  Status failed backup ok\n\n"
    title: monit alert --  Status failed backup ok
    other: "Subject: monit alert --  Timeout backup ok\n\n"
    recovery: "Subject: monit alert --  Status succeeded backup ok\n\n"
  - mail: "Subject: monit alert --  Resource limit matched box\n\nService box\n\tHost: box\n\tDescription: cpu user usage of 97% matches resource limit"
    title: monit alert --  Resource limit matched box
    other: "Subject: monit alert --  Resource limit matched box\n\nService box\n\tHost: box\n\tDescription: cpu I/O wait of 60% matches resource limit"
    recovery: "Subject: monit alert --  Resource limit succeeded box\n\nService box\n\tHost: box\n\tDescription: cpu user usage check succeeded"
  - mail: "Subject: monit alert --  Resource limit matched box\n\nService box\n\tHost: box\n\tDescription: loadavg (1min) of 9 matches resource limit"
    title: monit alert --  Resource limit matched box
    other: "Subject: monit alert --  Resource limit matched box\n\nService box\n\tHost: box\n\tDescription: loadavg (5min) of 9 matches resource limit"
    recovery: "Subject: monit alert --  Resource limit succeeded box\n\nService box\n\tHost: box\n\tDescription: loadavg (1min) check succeeded"
