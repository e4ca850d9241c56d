title: updown.io
hint: Add a webhook as a recipient of each check.
mapping:
  when: {event: check.*, check.token: "*"}
  title:
    - from: &check ["${event} ${check.alias}", "${event} ${check.url}"]
      regex: ^check.ssl_invalid (.+)
      as: \1 has an invalid certificate
    - {from: *check, regex: ^check.ssl_expiration (.+), as: The certificate of \1 expires}
    - {from: *check, regex: ^check.performance_drop (.+), as: \1 is slow}
    - {from: *check, regex: '^\S+ (.+)', as: \1 is down}
  key:
    - {from: &id "${event} ${check.token}", regex: "^check.(?:up|down) (.+)"}
    - {from: *id, regex: "^check.ssl_(?:in)?valid (.+)", as: \1 validity}
    - {from: *id, regex: "^check.ssl_(?:expiration|renewed) (.+)", as: \1 expiry}
    - *id
  kind: {from: "${event}", map: {check.down: once, check.ssl_invalid: once, "*": events}}
  status:
    from: ${event}
    map: {check.up: resolved, check.ssl_valid: resolved, check.ssl_renewed: resolved, "*": firing}
  severity:
    from: ${event}
    map: {check.ssl_expiration: warning, check.performance_drop: warning, "*": ""}
  description: ["${description}", "${downtime.error}"]
  failing_since: ${downtime.started_at}
tests:
  - body: [{event: check.down, check: {token: c1, url: "https://example.com"}}]
    title: https://example.com is down
    other: [{event: check.ssl_invalid, check: {token: c1, alias: Shop}}]
    repeat: [{event: check.down, description: timeout, check: {token: c1, url: "https://example.com"}}]
    recovery: [{event: check.up, check: {token: c1, url: "https://example.com"}}]
