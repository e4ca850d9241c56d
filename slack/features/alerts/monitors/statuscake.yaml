title: StatusCake
hint: Enter this as the webhook URL of a contact group, with the method POST.
mapping:
  when:
    - {TestID: "*", Status: "*"}
    - {Status: [up, down], Name: "*", URL: "*"}
  title: ${Name} is down
  key: ["${TestID}", "${Name} ${URL}"]
  kind: once
  status: {from: "${Status}", map: {up: resolved, "*": firing}}
  description: The status code is ${StatusCode}.
  labels_from: ${Tags}
tests:
  - body: Name=Shop&URL=https%3A%2F%2Fexample.com&Status=Down&StatusCode=503&Token=abc
    title: Shop is down
    other: TestID=7&Name=Shop&Status=Down
    repeat: Name=Shop&URL=https%3A%2F%2Fexample.com&Status=Down&StatusCode=500&Token=abc
    recovery: Name=Shop&URL=https%3A%2F%2Fexample.com&Status=Up&StatusCode=200&Token=abc
