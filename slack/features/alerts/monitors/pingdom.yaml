title: Pingdom
hint: Add an integration of the type Webhook, and select it in each check.
mapping:
  when: {check_id: "*", current_state: "*"}
  title: ${check_name} is down
  key: ${check_id}
  kind: once
  status: {from: "${current_state}", map: {up: resolved, success: resolved, "*": firing}}
  severity: ${importance_level}
  description: ["${long_description}", "${description}"]
  failing_since: ${state_changed_timestamp}
  labels: {check: "${check_name}"}
  labels_from: ${tags}
tests:
  - body: {check_id: 4, check_name: Shop, current_state: DOWN, importance_level: HIGH}
    title: Shop is down
    severity: HIGH
    other: {check_id: 5, current_state: FAILING}
    repeat: {description: timeout}
    recovery: {current_state: UP}
