title: Splunk
hint: Add the Webhook action to an alert. Splunk sends no resolutions, so set the service's close_after.
vague_key: true
mapping:
  when: {sid: "*", search_name: "*"}
  title: ${search_name}
  key: ["${app} ${search_name} ${result.host}", "${app} ${search_name}", "${search_name}"]
  description: ["${result._raw}", {from: "${result}", map: {"{}": ""}}]
  url: ${results_link}
  labels: {app: "${app}", host: "${result.host}"}
tests:
  - body: {sid: run-1, app: search, search_name: Errors, result: {host: db-1, count: 5}}
    title: Errors
    other: {result: {host: db-2}}
    repeat: {sid: run-2, result: {count: 9}}
  - body: {sid: run-1, search_name: Failed orders, result: {}}
    title: Failed orders
    repeat: {sid: run-2}
    other: {search_name: Failed logins}
