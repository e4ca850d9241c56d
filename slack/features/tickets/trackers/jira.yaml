# Jira Cloud's REST API v3. See docs/guides/tickets.md for the keys.
title: Jira Cloud
needs_user: true
issue_type: Task
issue_type_names: [Aufgabe, Tarea, Tâche, Tarefa, Attività, Taak, Zadanie, Úkol, Uppgift, Oppgave,
                   Opgave, Tehtävä, Feladat, Görev, Задача, タスク, 任务, 任務, 작업]
project_hint: The project's key, such as OPS
project_pattern: '[A-Z][A-Z0-9_]*'
token_hint: >-
  An API token of the account whose e-mail address is the user. For one with scopes, the server is
  https://api.atlassian.com/ex/jira/CLOUD_ID
headers:
  Authorization: Basic ${login}
  Accept: application/json
reasons: [errorMessages, errors, message]
errors:
  # Jira then serves the request as an anonymous one, with any status.
  - when: {"header:x-seraph-loginreason": ["*authenticated_failed*", "*authentication_denied*"]}
    means: bad_token
  - {when: {errors.duedate: "*"}, means: no_due_date}
project:
  path: /rest/api/3/project/${project}
  id: ${id}
  types: issueTypes
# A token with scopes works only at Atlassian's gateway, which has no web pages.
site:
  for_url: "*/ex/jira/*"
  path: /rest/api/3/serverInfo
  at: baseUrl
# The description is in Atlassian Document Format, whose text nodes have no markup.
create:
  path: /rest/api/3/issue
  body:
    fields:
      project: {key: "${project}"}
      issuetype: {id: "${issue_type_id}", name: "${issue_type}"}
      summary: ${summary}
      duedate: ${due}
      description:
        type: doc
        version: 1
        content:
          - {type: paragraph, content: [{type: text, text: "Task: ${text}"}]}
          - {type: paragraph, content: [{type: text, text: "Owner: ${owners}"}]}
          - {type: paragraph, content: [{type: text, text: "Due: ${due_text}"}]}
          - {type: paragraph, content: [{type: text, text: "Incident: ${incident}"}]}
          - type: paragraph
            content:
              - {type: text, text: Open in Muster, marks: [{type: link, attrs: {href: "${link}"}}]}
          - {type: paragraph, content: [{type: text, text: "Reference: ${marker}"}]}
# Jira lists issues only from its search index, which can be minutes behind.
find:
  path: /rest/api/3/search/jql
  body:
    jql: project = "${project}" AND description ~ "${marker}" ORDER BY created DESC
    fields: [description]
    maxResults: 50
  at: issues
  lag_seconds: 300
read:
  path: /rest/api/3/issue/${ticket}?fields=status,resolution,description
  headers: {Accept-Language: en, X-Force-Accept-Language: "true"}
ticket:
  id: ${id}
  name: ${key}
  url: ${base_url}/browse/${key}
  states:
    - {when: {fields.status.statusCategory.key: done}, means: done}
  # Jira has one category for all ends. It translates only its own names into English, and a site
  # can have others in any language.
  outcomes: [fields.resolution.name, fields.status.name]
  canceled_as: [
    "won*t *", "will not *", "not planned", "not needed", "not a bug", "no longer *",
    "*duplicat*", "*cancel*", "declined", "rejected", "abandoned", "dropped", "discarded",
    "withdrawn", "obsolete", "invalid", "out of scope", "can*t reproduce", "incomplete",
    "*as designed",
    "wird nicht *", "nicht *", "duplikat", "abgebrochen", "abgelehnt", "verworfen", "storniert",
    "no se *", "duplicad*", "rechazad*", "descartad*", "não *", "recusad*", "rejeitad*",
    "ne sera pas *", "doublon", "annul*", "refusé*", "rejeté*", "abandonné*",
    "non verrà *", "rifiutat*", "duplicaat", "geannuleerd", "afgewezen", "anulowan*", "odrzucon*",
    "Не *", "Дубликат", "Отмен*", "Отклон*",
    "対応しない", "重複", "キャンセル*", "却下", "重复", "*取消", "중복", "취소*"]
