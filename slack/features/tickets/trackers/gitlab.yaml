# GitLab's REST API v4. See docs/guides/tickets.md for the keys.
title: GitLab
url: https://gitlab.com
project_hint: The project's path, as group/name
project_pattern: '[\w.-]+(/[\w.-]+)*'
token_hint: A personal or project access token with the scope api, and the role Reporter
headers:
  Authorization: Bearer ${token}
reasons: [message, error, error_description]
project:
  path: /api/v4/projects/${project}
  id: ${id}
  problems:
    - {when: {issues_access_level: disabled}, message: the project's issues are turned off}
    - {when: {archived: "true"}, message: the project is archived}
# GitLab redirects only a GET from a former path, so this names the project by its id.
create:
  path: /api/v4/projects/${project_id}/issues
  body:
    title: ${inert_summary}
    description: ${markdown}
    due_date: ${due}
find:
  path: /api/v4/projects/${project}/issues?scope=all&created_after=${since}&per_page=50&page=${page}
read:
  path: /api/v4/projects/${project}/issues/${ticket}
ticket:
  id: ${iid}
  name: "#${iid}"
  url: ${web_url}
  states:
    - {when: {state: closed, _links.closed_as_duplicate_of: "*"}, means: canceled}
    - {when: {state: closed, moved_to_id: ""}, means: done}
    # Moving an issue closes it, although its work goes on in another project.
    - {when: {state: closed}, means: missing}
