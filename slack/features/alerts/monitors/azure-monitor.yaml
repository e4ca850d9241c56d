title: Azure Monitor
hint: Add a Webhook action to an action group, and turn on the common alert schema.
mapping:
  when: {data.essentials.alertId: "*"}
  title:
    - ${data.essentials.alertRule} on ${data.essentials.configurationItems.0}
    - ${data.essentials.alertRule}
  key: ${data.essentials.alertId}
  kind: once
  status: {from: "${data.essentials.monitorCondition}", map: {resolved: resolved, "*": firing}}
  severity:
    from: ${data.essentials.severity}
    map: {sev0: critical, sev1: error, sev2: warning, sev3: info, sev4: info}
  description: ${data.essentials.description}
  url: ${data.essentials.investigationLink}
  labels: {resource: "${data.essentials.alertTargetIDs.0}", rule: "${data.essentials.alertRule}"}
  labels_from: ${data.customProperties}
tests:
  - body:
      data: {essentials: {alertId: a1, alertRule: CPU, severity: Sev2, monitorCondition: Fired}}
    title: CPU
    severity: warning
    other: {data: {essentials: {alertId: a2}}}
    recovery: {data: {essentials: {monitorCondition: Resolved}}}
