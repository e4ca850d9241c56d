# GitHub's REST API. See docs/guides/tickets.md for the keys.
title: GitHub
url: https://api.github.com
project_hint: The repository, as owner/name
project_pattern: '[\w.-]+/[\w.-]+'
token_hint: >-
  A fine-grained token that can read and write the repository's issues. A collaborator needs a
  classic one with the scope repo
# A request that names a version fails once that is retired. Others get the oldest that is left.
headers:
  Authorization: Bearer ${token}
  Accept: application/vnd.github+json
reasons: [message, errors]
errors:
  - {when: {message: "*secondary rate limit*"}, means: throttled}
  - {when: {message: "*rate limit exceeded*"}, means: throttled, wait_seconds: 900}
  - {when: {message: "*was deleted*"}, means: missing}
project:
  path: /repos/${project_path}
  id: ${id}
  problems:
    - {when: {has_issues: "false"}, message: the repository's issues are turned off}
    - {when: {archived: "true"}, message: the repository is archived}
create:
  path: /repos/${project_path}/issues
  body:
    title: ${inert_summary}
    body: ${markdown}
find:
  path: /repos/${project_path}/issues?state=all&since=${since}&sort=created&per_page=50&page=${page}
read:
  path: /repos/${project_path}/issues/${ticket}
ticket:
  id: ${number}
  name: "#${number}"
  url: ${html_url}
  states:
    - {when: {state: closed, state_reason: [not_planned, duplicate]}, means: canceled}
    - {when: {state: closed}, means: done}
