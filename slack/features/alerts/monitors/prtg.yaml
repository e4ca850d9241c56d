title: PRTG
hint: Send a notification to the address NAME+SERVICE@DOMAIN of Muster's mailbox, with the stock subject, for a state and for its end.
# The subject is "[site] device sensor (type) state (message)". A change reads "Down ended (now: Up)".
mail:
  when:
    - sent_subject: {regex: '\[[^\]]*prtg[^\]]*\] .+\) (?:up|down|warning|unusual|unknown|paused)\b.*'}
    - sent_subject: {regex: '\[[^\]]*\] .+\) (?:up|down|warning|unusual|unknown|paused)\b.*'}
      text: "*prtg*"
  key: {from: "${sent_subject}", regex: '^(.+?\)) (?:up|down|warning|unusual|unknown|paused)\b'}
  kind: once
  # After a pause, PRTG reports a sensor only if it fails again.
  status:
    from: ${sent_subject}
    regex: &state '\) (?:(?:down|warning|unusual) ended \(now: )?(up|down \(acknowledged|down|warning|unusual|unknown|paused)\b'
    map: {up: resolved, paused: resolved, "down (acknowledged": ignore, "*": firing}
  severity: {from: "${sent_subject}", regex: *state, map: {warning: warning, unusual: warning, "*": ""}}
tests:
  - mail: "Subject: [PRTG] db-1 Ping (Ping) Down (Request timed out (ICMP error 11010))\n\n"
    title: "[PRTG] db-1 Ping (Ping) Down (Request timed out (ICMP error 11010))"
    other: "Subject: [PRTG] db-2 Ping (Ping) Down (Request timed out (ICMP error 11010))\n\n"
    repeat: "Subject: [PRTG] db-1 Ping (Ping) Down ESCALATION REPEAT (Host unreachable)\n\n"
    notice: "Subject: [PRTG] db-1 Ping (Ping) Down (Acknowledged) (Ann is on it)\n\n"
    recovery: "Subject: [PRTG] db-1 Ping (Ping) Down ended (now: Up) (OK)\n\n"
  - mail: "Subject: [NOC] shop HTTP (HTTP) Warning ended (now: Down) (503)\n\nSent by PRTG"
    title: "[NOC] shop HTTP (HTTP) Warning ended (now: Down) (503)"
    other: "Subject: [NOC] shop Login (HTTP) Down (503)\n\nSent by PRTG"
    recovery: "Subject: [NOC] shop HTTP (HTTP) Up (3 msec)\n\nSent by PRTG"
