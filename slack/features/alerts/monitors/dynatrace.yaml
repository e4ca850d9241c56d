title: Dynatrace
hint: Add a problem notification of the type Custom Integration, with the default payload.
mapping:
  when: {ProblemTitle: "*", State: "*"}
  title: ${ProblemTitle}
  key: ["${PID}", "${ProblemID}"]
  kind: once
  status: {from: "${State}", map: {resolved: resolved, merged: ignore, "*": firing}}
  description: ["${ProblemDetailsText}", "${ImpactedEntity}"]
  url: ["${ProblemURL}", "${Problem URL}"]
  labels: {impact: "${ProblemImpact}"}
  labels_from: ${Tags}
tests:
  - body: {PID: "5", ProblemID: P-5, ProblemTitle: Shop is slow, State: OPEN}
    title: Shop is slow
    other: {PID: "6"}
    repeat: {ProblemTitle: Shop and mail are slow}
    recovery: {State: RESOLVED}
