title: UptimeRobot
hint: Add a Webhook integration, and let it send its default variables by POST.
snippet: ${url}?token=${token}&
# Type 3 is a notice about a certificate, which no later notification ends.
mapping:
  when: {monitorID: "*", alertType: "*"}
  title:
    - from: ${alertType} ${monitorFriendlyName}
      regex: ^3 (.+)
      as: The certificate or domain of \1 expires
      decode: html
    - {from: ["${monitorFriendlyName} is down", "Monitor ${monitorID} is down"], decode: html}
  key: [{from: "${alertType} ${monitorID}", regex: ^3 .+}, "${monitorID}"]
  kind: {from: "${alertType}", map: {"1": once, "*": events}}
  status: {from: "${alertType}", map: {"2": resolved, "*": firing}}
  severity: {from: "${alertType}", map: {"3": warning, "*": ""}}
  description: {from: "${alertDetails}", decode: html}
tests:
  - body: monitorID=4&monitorFriendlyName=Ann%26%2339%3Bs+R%26amp%3BD&alertType=1
    title: Ann's R&D is down
    repeat: {monitorID: 4, monitorFriendlyName: "Ann&#39;s R&amp;D", alertType: 1}
    other: monitorID=4&monitorFriendlyName=Shop&alertType=3
    recovery: monitorID=4&monitorFriendlyName=Shop&alertType=2
