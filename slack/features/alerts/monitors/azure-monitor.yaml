title: Azure Monitor
hint: Add a Webhook action to an action group, and turn on the common alert schema.
# Each entry of the activity log is an alert that is "Fired", has an id of its own, and has a severity
# that users cannot choose. Those about a resource's or a service's health have a status, and those
# about an operation are single events.
mapping:
  when: {data.essentials.alertId: "*"}
  title:
    - ${data.essentials.alertRule} on ${data.essentials.configurationItems.0}
    - ${data.essentials.alertRule}
  key:
    - from: ${data.alertContext.status} ${data.essentials.alertId}
      regex: '^(?:started|accepted|succeeded|failed) (.+)'
    - from:
        - ${data.essentials.signalType} ${data.essentials.alertRule} ${data.alertContext.properties.trackingId}
        - ${data.essentials.signalType} ${data.essentials.alertRule} ${data.essentials.alertTargetIDs.0}
      regex: ^activity log .+
    - ${data.essentials.alertId}
  kind: {from: ["${data.alertContext.status}", "-"], map: {started: events, accepted: events, succeeded: events, failed: events, "*": once}}
  status:
    - {from: "${data.alertContext.status}", regex: ^resolved$}
    - {from: "${data.essentials.monitorCondition}", map: {resolved: resolved, "*": firing}}
  severity:
    from: ["${data.essentials.signalType} ${data.essentials.severity}", "- ${data.essentials.severity}"]
    map:
      "activity log *": ""
      "* sev0": critical
      "* sev1": error
      "* sev2": warning
      "* sev3": info
      "* sev4": info
      "*": ""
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
    repeat: {data: {essentials: {description: 97%}}}
    recovery: {data: {essentials: {monitorCondition: Resolved}}}
  - body:
      data:
        essentials:
          {alertId: a1, alertRule: Health, alertTargetIDs: [vm-1], signalType: Activity Log, severity: Sev4, monitorCondition: Fired}
        alertContext: {status: Active}
    title: Health
    other: {data: {essentials: {alertId: a2, alertTargetIDs: [vm-2]}}}
    repeat: {data: {essentials: {alertId: a3}, alertContext: {status: Updated}}}
    recovery: {data: {essentials: {alertId: a4}, alertContext: {status: Resolved}}}
