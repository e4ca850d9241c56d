title: Honeybadger
hint: Add a Webhook integration to the project.
mapping:
  when:
    - {event: "*", fault.id: "*"}
    - {event: "*", site.id: "*"}
    - {event: "*", check_in.id: "*"}
    - {event: "*", message: "*", project.id: "*"}
  title: ${message}
  key:
    - {from: "${event} ${site.id}", regex: ^cert_.+}
    - fault-${fault.id}
    - site-${site.id}
    - check-in-${check_in.id}
  kind: {from: "${event}", map: {down: once, check_in_missing: once, "*": events}}
  status:
    from: ${event}
    map:
      resolved: resolved
      up: resolved
      check_in_reporting: resolved
      assigned: ignore
      commented: ignore
      deployed: ignore
      "*": firing
  severity: {from: "${event}", map: {cert_will_expire: warning, "*": ""}}
  url: ["${fault.url}", "${site.details_url}", "${check_in.details_url}"]
  labels: {project: "${project.name}", environment: "${fault.environment}"}
tests:
  - body: {event: occurred, message: KeyError in checkout, fault: {id: 7}}
    title: KeyError in checkout
    other: {fault: {id: 8}}
    repeat: {message: KeyError has occurred 10 times}
    recovery: {event: resolved, message: Ann has resolved it}
  - body: {event: down, message: Shop is down, site: {id: s1}}
    title: Shop is down
    other: {event: cert_will_expire}
    recovery: {event: up}
