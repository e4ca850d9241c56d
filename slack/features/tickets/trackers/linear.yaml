# Linear's GraphQL API. See docs/guides/tickets.md for the keys.
title: Linear
url: https://api.linear.app
project_hint: The team's key, such as ENG
project_pattern: '[A-Z0-9]+'
token_hint: A personal API key that can read and create issues
headers:
  Authorization: ${token}
reasons: [errors.0.message, errors.0.extensions.userPresentableMessage]
errors:
  - {when: {errors.0.extensions.code: RATELIMITED}, means: throttled, wait_seconds: 300}
  - {when: {errors.0.extensions.code: AUTHENTICATION_ERROR}, means: bad_token}
  - {when: {errors.0.extensions.code: INTERNAL_*}, means: unavailable}
  - {when: {errors.0.message: ""}, means: status}
  - {means: refused}
project:
  path: /graphql
  body:
    query: "query($key: String!) { teams(filter: {key: {eq: $key}}) { nodes { id } } }"
    variables: {key: "${project}"}
  at: data.teams.nodes.0
  id: ${id}
# Muster chooses the issue's id, so that Linear refuses a second issue for the same task.
create:
  path: /graphql
  body:
    query: >-
      mutation($input: IssueCreateInput!) {
      issueCreate(input: $input) { issue { id identifier url } } }
    variables:
      input:
        id: ${uuid}
        teamId: ${project_id}
        title: ${inert_summary}
        description: ${markdown}
        dueDate: ${due}
  at: data.issueCreate.issue
find:
  path: /graphql
  body:
    query: >-
      query($id: ID!) { issues(filter: {id: {eq: $id}}, includeArchived: true) {
      nodes { id identifier url } } }
    variables: {id: "${uuid}"}
  at: data.issues.nodes
read:
  path: /graphql
  body:
    query: >-
      query($id: ID!) { issues(filter: {id: {eq: $id}}, includeArchived: true) {
      nodes { id identifier url description trashed state { type } } } }
    variables: {id: "${ticket}"}
  at: data.issues.nodes.0
ticket:
  id: ${id}
  name: ${identifier}
  url: ${url}
  states:
    - {when: {trashed: "true"}, means: missing}
    - {when: {state.type: completed}, means: done}
    - {when: {state.type: [canceled, duplicate]}, means: canceled}
