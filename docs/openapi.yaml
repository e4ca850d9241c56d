openapi: 3.1.0
info:
  title: Muster API
  version: '1'
  description: >-
    The API of Muster, a pager and incident tool.
    Every peer serves this API on its admin listener. Text is plain, except in a postmortem's
    sections. Responses may gain members. `x-roles` lists the roles that may use an operation.
    A change to an incident, to on-call data or to the status page also takes the parameters `wait`
    and `timeout`, and its response then has the member `wait`.
    The routes under `/v2/` follow the APIs of PagerDuty and Opsgenie, and are not described here.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /api/v1
security:
  - token: []
  - session: []

paths:
  /incidents:
    get:
      operationId: listIncidents
      summary: List and search incidents
      description: >-
        Open incidents come first. Within each group, the newest comes first.
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - name: q
          in: query
          description: >-
            Words that must all occur in the title, id, channel name, postmortem, tasks, updates,
            notes, pinned messages, alerts, service or labels.
          schema: {type: string}
        - name: state
          in: query
          description: '`declared` means open or resolved.'
          schema: {enum: [open, resolved, declared, undeclared, all], default: all}
        - {name: severity, in: query, schema: {type: string}}
        - {name: phase, in: query, schema: {$ref: '#/components/schemas/Phase'}}
        - {name: lead, in: query, schema: {$ref: '#/components/schemas/PersonId'}}
        - {name: participant, in: query, schema: {$ref: '#/components/schemas/PersonId'}}
        - $ref: '#/components/parameters/Team'
        - $ref: '#/components/parameters/Service'
        - $ref: '#/components/parameters/Label'
        - name: since
          in: query
          description: Started at this RFC 3339 time or date, or later.
          schema: {type: string}
        - name: until
          in: query
          description: Started before this time or date.
          schema: {type: string}
        - name: mark
          in: query
          description: Only incidents without a mark, or all but drills.
          schema: {enum: [none, not_drill]}
        - name: alert
          in: query
          description: An alert with this name fired, as `/insights` gives it.
          schema: {type: string}
        - name: paged
          in: query
          description: This person was paged.
          schema: {$ref: '#/components/schemas/PersonId'}
        - name: at_night
          in: query
          description: If true, someone was paged at night. With `paged`, that person was.
          schema: {type: boolean}
        - name: acknowledged
          in: query
          description: Whether a page was acknowledged.
          schema: {type: boolean}
        - name: postmortems
          in: query
          description: If true, each incident has `postmortem_due`.
          schema: {type: boolean}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page.
          content: {application/json: {schema: {$ref: '#/components/schemas/IncidentPage'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: declareIncident
      summary: Declare an incident
      description: >-
        The incident exists at once. Its channel is created when Slack can be reached.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewIncident'}}}
      responses:
        '201': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /declaration-preview:
    post:
      operationId: previewDeclaration
      summary: Show whom a declaration would wake
      description: 'It shows a declaration with `wake: true`, and stores nothing.'
      x-roles: [responder, operator]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PlannedDeclaration'}}}
      responses:
        '200':
          description: The pages and the playbooks.
          content: {application/json: {schema: {$ref: '#/components/schemas/DeclarationPreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}

  /incidents/{workspace}/{key}:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    get:
      operationId: getIncident
      summary: Read an incident
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - name: at
          in: query
          description: Show the incident as it was at this RFC 3339 time.
          schema: {type: string}
      responses:
        '200':
          description: The incident, or the one into which it was merged.
          content: {application/json: {schema: {$ref: '#/components/schemas/Incident'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    patch:
      operationId: changeIncident
      summary: Change, resolve or reopen an incident
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/IncidentChange'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/updates:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    post:
      operationId: postUpdate
      summary: Post a status update
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewUpdate'}}}
      responses:
        '201': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/tasks:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    get:
      operationId: listTasks
      summary: List the tasks, including removed ones
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The tasks.
          content: {application/json: {schema: {$ref: '#/components/schemas/TaskList'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: addTask
      summary: Add a task
      x-roles: [scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewTask'}}}
      responses:
        '201': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/tasks/{task}:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
      - name: task
        in: path
        required: true
        description: The task's id or number.
        schema: {type: string}
    patch:
      operationId: changeTask
      summary: Change or restore a task
      x-roles: [scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TaskChange'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: removeTask
      summary: Remove a task
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/tasks/{task}/ticket:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
      - name: task
        in: path
        required: true
        description: The task's id or number.
        schema: {type: string}
    post:
      operationId: createTicket
      summary: Create a task's ticket
      description: >-
        The request is stored at once. The task's `ticket` shows what becomes of it.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/NewTicket'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}

  /incidents/{workspace}/{key}/timeline:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    get:
      operationId: getTimeline
      summary: Read the timeline
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The entries, oldest first.
          content: {application/json: {schema: {$ref: '#/components/schemas/Timeline'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: addNote
      summary: Add a note
      x-roles: [scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewNote'}}}
      responses:
        '201': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/timeline/{note}:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
      - {name: note, in: path, required: true, schema: {type: string}}
      - $ref: '#/components/parameters/IdempotencyKey'
    patch:
      operationId: editNote
      summary: Replace a note's text
      x-roles: [responder, operator]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NoteChange'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: removeNote
      summary: Take a note off the timeline
      x-roles: [responder, operator]
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/conflicts:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    post:
      operationId: settleConflict
      summary: Choose one of several concurrent values
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Choice'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/merge-report:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    post:
      operationId: answerMergeReport
      summary: Bring back what was ended during a partition, or leave it
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MergeChoice'}}}
      responses:
        '200': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/commands:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    post:
      operationId: runCommand
      summary: Run what a user could type after /ir
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/IncidentCommand'}}}
      responses:
        '200':
          description: The reply.
          content: {application/json: {schema: {$ref: '#/components/schemas/CommandReply'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/pages:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    post:
      operationId: startPage
      summary: Page a person, a team, a service, a policy or a schedule
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewPage'}}}
      responses:
        '201': {$ref: '#/components/responses/Result'}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /incidents/{workspace}/{key}/postmortem:
    parameters:
      - $ref: '#/components/parameters/Workspace'
      - $ref: '#/components/parameters/Key'
    get:
      operationId: getPostmortem
      summary: Read or export the postmortem
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: format, in: query, schema: {enum: [md, json, sections], default: md}}
      responses:
        '200':
          description: The file that `/ir export` sends, or the sections for an editor.
          content:
            text/markdown: {schema: {type: string}}
            application/json:
              schema:
                oneOf:
                  - type: object
                    required: [version, incident, state, summary, impact, cause, lessons,
                               key_events, tasks, events]
                  - $ref: '#/components/schemas/Postmortem'
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    patch:
      operationId: changePostmortem
      summary: Write sections, choose key events or set the state
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PostmortemChange'}}}
      responses:
        '200':
          description: The sections after the request.
          content: {application/json: {schema: {$ref: '#/components/schemas/Postmortem'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /tasks:
    get:
      operationId: listOpenTasks
      summary: List the open tasks of all incidents
      description: The earliest due date comes first, and then the oldest task.
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: assignee, in: query, schema: {$ref: '#/components/schemas/PersonId'}}
        - name: follow_up
          in: query
          description: Whether the incident is resolved.
          schema: {type: boolean}
        - {name: overdue, in: query, schema: {type: boolean}}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page.
          content: {application/json: {schema: {$ref: '#/components/schemas/OpenTaskPage'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /insights:
    get:
      operationId: getInsights
      summary: Show figures about the incidents that the caller may see
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - name: weeks
          in: query
          description: The length of the period, including the present week.
          schema: {type: integer, minimum: 1, maximum: 104, default: 12}
        - $ref: '#/components/parameters/Team'
        - $ref: '#/components/parameters/Service'
        - $ref: '#/components/parameters/Label'
      responses:
        '200':
          description: The figures, which docs/guides/reports.md defines.
          content: {application/json: {schema: {$ref: '#/components/schemas/Insights'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /changes:
    get:
      operationId: waitForChange
      summary: Wait for a change
      description: >-
        Answers as soon as the version differs, or after 25 seconds.
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - name: version
          in: query
          description: The `version` of the incident or of the list.
          schema: {type: string}
        - name: incident
          in: query
          description: An incident's id. Without it, the request waits for the list.
          schema: {type: string}
      responses:
        '200':
          description: The current version.
          content: {application/json: {schema: {$ref: '#/components/schemas/Version'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /settings:
    get:
      operationId: getSettings
      summary: List what the forms offer
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The settings.
          content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people:
    get:
      operationId: listPeople
      summary: Find Slack users by name or id
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: q, in: query, schema: {type: string}}
      responses:
        '200':
          description: Up to 50 users. A deactivated one is found only by the exact id.
          content: {application/json: {schema: {$ref: '#/components/schemas/People'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /directory:
    get:
      operationId: getDirectory
      summary: List people, teams, schedules, policies and services
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: Their names, their teams, and who is on call.
          content: {application/json: {schema: {$ref: '#/components/schemas/Directory'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules:
    get:
      operationId: listSchedules
      summary: List the on-call schedules
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: Their names.
          content: {application/json: {schema: {$ref: '#/components/schemas/Schedules'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}:
    get:
      operationId: getSchedule
      summary: Read a schedule's shifts and overrides
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - {name: next, in: query, description: Gives the shifts of whoever is next., schema: {type: boolean}}
        - {name: from, in: query, description: The default is now., schema: {type: string}}
        - {name: to, in: query, description: At most 100 days later. The default is 14., schema: {type: string}}
      responses:
        '200':
          description: The shifts cover the range without gaps.
          content: {application/json: {schema: {$ref: '#/components/schemas/Schedule'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/on-call:
    get:
      operationId: getOnCall
      summary: Show who is on call
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - {name: at, in: query, description: An RFC 3339 time. The default is now., schema: {type: string}}
      responses:
        '200':
          description: The person at that time.
          content: {application/json: {schema: {$ref: '#/components/schemas/OnCall'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/overrides:
    post:
      operationId: addOverride
      summary: Put someone on call for a time
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewOverride'}}}
      responses:
        '201':
          description: It wins over the earlier overrides.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/overrides/preview:
    post:
      operationId: previewOverride
      summary: Show the shifts that an override would leave
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewOverride'}}}
      responses:
        '200':
          description: Up to 100 days of the override's time. Nothing is stored.
          content: {application/json: {schema: {$ref: '#/components/schemas/OverridePreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/overrides/{id}:
    delete:
      operationId: endOverride
      summary: Remove an override, or end it now if it has begun
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: It has ended.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/swaps:
    post:
      operationId: askForSwap
      summary: Ask colleagues to cover the signed-in person's duties
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewSwap'}}}
      responses:
        '201':
          description: The shifts stay theirs until a colleague accepts.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/swaps/{id}:
    delete:
      operationId: withdrawSwap
      summary: Withdraw a request that nobody has accepted
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: It is withdrawn.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/swaps/{id}/accept:
    post:
      operationId: acceptSwap
      summary: Take a colleague's shifts, as the signed-in person
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: An override replaces the colleague.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /on-call/report:
    get:
      operationId: getOnCallReport
      summary: Report each person's hours on call, pages and time in incidents
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: month, in: query, description: 'Such as 2026-03, in UTC. The default is last month.', schema: {type: string}}
        - {name: from, in: query, description: The start of another period than a month., schema: {type: string}}
        - {name: to, in: query, description: At most 100 days later. The default is the next start of a month., schema: {type: string}}
        - {name: schedule, in: query, description: Only the people and the hours of this schedule., schema: {type: string}}
        - {name: team, in: query, description: Only the members of this team., schema: {type: string}}
        - {name: format, in: query, schema: {enum: [json, csv], default: json}}
      responses:
        '200':
          description: One row for each person.
          content:
            application/json: {schema: {$ref: '#/components/schemas/OnCallReport'}}
            text/csv: {schema: {type: string}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /on-call/hours:
    get:
      operationId: getOnCallHours
      summary: The same report, as CSV by default
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: month, in: query, description: 'Such as 2026-03, in UTC. The default is last month.', schema: {type: string}}
        - {name: from, in: query, description: The start of another period than a month., schema: {type: string}}
        - {name: to, in: query, description: At most 100 days later. The default is the next start of a month., schema: {type: string}}
        - {name: schedule, in: query, description: Only the people and the hours of this schedule., schema: {type: string}}
        - {name: team, in: query, description: Only the members of this team., schema: {type: string}}
        - {name: format, in: query, schema: {enum: [json, csv], default: csv}}
      responses:
        '200':
          description: One row for each person.
          content:
            application/json: {schema: {$ref: '#/components/schemas/OnCallReport'}}
            text/csv: {schema: {type: string}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /schedules/{name}/preview:
    post:
      operationId: previewSchedule
      summary: Show the shifts that a schedule would have
      description: The body is an entry of `schedules`. The name need not exist.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        content: {application/json: {schema: {type: object, additionalProperties: true}}}
      responses:
        '200':
          description: A whole cycle of each rotation, from 14 days to a year. Nothing is stored.
          content: {application/json: {schema: {$ref: '#/components/schemas/SchedulePreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /policies/{name}/on-call:
    get:
      operationId: getPolicyOnCall
      summary: Show whom a stored policy would page now
      description: The name can also be that of a schedule or a service.
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '200':
          description: One round of its steps.
          content: {application/json: {schema: {$ref: '#/components/schemas/PolicyPreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /policies/{name}/preview:
    post:
      operationId: previewPolicy
      summary: Show whom a policy would page now
      description: The body is an entry of `policies`. The name need not exist.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        content: {application/json: {schema: {type: object, additionalProperties: true}}}
      responses:
        '200':
          description: One round of its steps. Nothing is stored.
          content: {application/json: {schema: {$ref: '#/components/schemas/PolicyPreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /services/{name}:
    get:
      operationId: getService
      summary: Show a service's latest delivery and test
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '200':
          description: The service.
          content: {application/json: {schema: {$ref: '#/components/schemas/Service'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /services/{name}/test-alert:
    post:
      operationId: sendTestAlert
      summary: Send an urgent test alert
      description: For operators and the members of the service's team.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '201':
          description: It pages until someone answers.
          content: {application/json: {schema: {$ref: '#/components/schemas/TestAlert'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /services/{name}/try-mapping:
    post:
      operationId: tryMapping
      summary: Show what a mapping reads from a body, and store nothing
      description: For operators and the members of the service's team.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [mapping, body]
              properties:
                mapping: {type: string, description: 'YAML or JSON, of up to 4,096 bytes.'}
                body: {type: string}
      responses:
        '200':
          description: The alert's fields.
          content: {application/json: {schema: {$ref: '#/components/schemas/TriedMapping'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /services/{name}/tokens:
    post:
      operationId: grantServiceToken
      summary: Grant a monitor's token for a service
      description: For operators and the managers of the service's team.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                monitor: {type: string, description: 'Becomes part of the token''s name, such as grafana'}
                routing_key: {type: boolean}
      responses:
        '200':
          description: The token. It cannot be read again.
          content: {application/json: {schema: {$ref: '#/components/schemas/GrantedToken'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    get:
      operationId: listServiceTokens
      summary: List a service's tokens
      description: For operators and the managers of the service's team.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '200':
          description: The tokens, without their secrets.
          content: {application/json: {schema: {$ref: '#/components/schemas/Tokens'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /services/{name}/tokens/revoke:
    post:
      operationId: revokeServiceToken
      summary: Revoke a service's token permanently
      description: For operators and the managers of the service's team.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TokenName'}}}
      responses:
        '200':
          description: It is revoked.
          content: {application/json: {schema: {$ref: '#/components/schemas/RevokedToken'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /policies:
    get:
      operationId: listPolicies
      summary: List the escalation policies
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The policies.
          content: {application/json: {schema: {$ref: '#/components/schemas/Policies'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /maintenance:
    get:
      operationId: listMaintenance
      summary: List the maintenance windows that have not ended
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The windows, by their start.
          content: {application/json: {schema: {$ref: '#/components/schemas/MaintenanceWindows'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: startMaintenance
      summary: Hold the pages of matching alerts
      description: A Slack user must be in the section `people`.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewMaintenanceWindow'}}}
      responses:
        '201':
          description: The window.
          content: {application/json: {schema: {$ref: '#/components/schemas/MaintenanceWindow'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /maintenance/preview:
    post:
      operationId: previewMaintenance
      summary: Count the firing alerts that a window would hold
      x-roles: [responder, operator]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewMaintenanceWindow'}}}
      responses:
        '200':
          description: Nothing is stored.
          content: {application/json: {schema: {$ref: '#/components/schemas/WindowPreview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /maintenance/{id}:
    delete:
      operationId: endMaintenance
      summary: End or cancel a maintenance window
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: It has ended.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status:
    get:
      operationId: getStatusPage
      summary: Show the status page's state and its copy
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The view of this peer.
          content: {application/json: {schema: {$ref: '#/components/schemas/StatusOverview'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status/files:
    get:
      operationId: listStatusFiles
      summary: Read the public files
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: after, in: query, description: A value of `next`., schema: {type: string}}
      responses:
        '200':
          description: About 1 MiB of them, by path.
          content: {application/json: {schema: {$ref: '#/components/schemas/StatusFiles'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status/incidents:
    get:
      operationId: listPublicIncidents
      summary: List the open public incidents, and the latest 20 that have ended
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: source, in: query, description: An internal incident., schema: {type: string}}
      responses:
        '200':
          description: The latest start first.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidents'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: publishIncident
      summary: Publish an incident or a maintenance
      description: If `source` has already been published, this adds an update.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Publication'}}}
      responses:
        '200':
          description: With `preview`, the incident as it would be.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        '201':
          description: It is public.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status/incidents/{id}:
    get:
      operationId: getPublicIncident
      summary: Read a public incident
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The incident.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: withdrawPublicIncident
      summary: Withdraw all updates of a public incident
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: They are withdrawn.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status/incidents/{id}/updates:
    post:
      operationId: publishUpdate
      summary: Publish an update
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Publication'}}}
      responses:
        '200':
          description: With `preview`, the incident as it would be.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        '201':
          description: It is public.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /status/incidents/{id}/updates/{update}:
    patch:
      operationId: correctPublicUpdate
      summary: Correct the text of one update, or the incident's title
      description: Times, stages and the states of components stay as they are.
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: update, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                title: {type: string}
                body: {type: string}
      responses:
        '200':
          description: It is corrected.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: withdrawPublicUpdate
      summary: Withdraw one update
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {name: update, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: It is withdrawn.
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicIncidentResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /heartbeats:
    get:
      operationId: listHeartbeats
      summary: List the declared heartbeats
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The heartbeats, by name.
          content: {application/json: {schema: {$ref: '#/components/schemas/Heartbeats'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /self-alerts/warnings:
    get:
      operationId: listSelfAlertWarnings
      summary: List what could hide Muster's own trouble
      x-roles: [reader, operator]
      responses:
        '200':
          description: The view of this peer.
          content: {application/json: {schema: {$ref: '#/components/schemas/OnCallWarnings'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /monitors:
    get:
      operationId: listMonitors
      summary: List the monitors that Muster knows
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: Each with its setup.
          content: {application/json: {schema: {$ref: '#/components/schemas/Monitors'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /rehearsal:
    post:
      operationId: rehearse
      summary: Rehearse who would be woken if a site or a provider failed
      description: >-
        The response is a stream of server-sent events. Each `progress` has `done` and `total`. The
        last is `result`, or `error`. Closing the connection ends the rehearsal. It fails with 409
        while this peer runs another one.
      x-roles: [operator]
      responses:
        '200':
          description: The events. The schema is that of the data of `result`.
          content: {text/event-stream: {schema: {$ref: '#/components/schemas/Rehearsal'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /selftest:
    get:
      operationId: getSelftest
      summary: Show what a self-test does, and the latest run
      x-roles: [operator]
      responses:
        '200':
          description: The plan and the run.
          content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: startSelftest
      summary: Start a self-test on this peer
      description: It fails with 409 while another one is running.
      x-roles: [operator]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                user: {$ref: '#/components/schemas/PersonId', description: Who takes part and is paged. The default is the person who has signed in.}
                persona: {type: boolean, default: false, description: Whether to try that person's connected profile.}
      responses:
        '201':
          description: The run has begun.
          content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: stopSelftest
      summary: Stop the running self-test
      description: The run stays `running` until it has cleaned up.
      x-roles: [operator]
      responses:
        '200':
          description: The plan and the run.
          content: {application/json: {schema: {$ref: '#/components/schemas/Selftest'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/selftest/{run}:
    parameters:
      - {name: run, in: path, required: true, schema: {type: string}}
    post:
      operationId: sendSelftestAlert
      summary: Receive the alert of a self-test
      description: Only a peer calls it, with the secret of the run as its bearer token.
      security: []
      requestBody:
        content: {application/json: {schema: {type: object}}}
      responses:
        '200':
          description: The peer knows the run.
          content: {application/json: {schema: {type: object, required: [run], properties: {run: {type: string}}}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /mailbox:
    get:
      operationId: getMailbox
      summary: Show when the mailbox for alerts was last read
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: Its state in the cluster.
          content: {application/json: {schema: {$ref: '#/components/schemas/Mailbox'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /mailbox/test:
    post:
      operationId: testMailbox
      summary: Try the mailbox's login and folders from this peer
      description: It creates `done_folder` if necessary, and reads no mail.
      x-roles: [operator]
      responses:
        '200':
          description: What has failed, if anything.
          content: {application/json: {schema: {$ref: '#/components/schemas/MailboxTest'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /on-call/warnings:
    get:
      operationId: listOnCallWarnings
      summary: List what could keep a page from arriving
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The view of this peer.
          content: {application/json: {schema: {$ref: '#/components/schemas/OnCallWarnings'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/contacts:
    get:
      operationId: getContacts
      summary: Read a person's contacts
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      responses:
        '200':
          description: The contacts.
          content: {application/json: {schema: {$ref: '#/components/schemas/Contacts'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    put:
      operationId: putContacts
      summary: Replace a person's contacts
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewContacts'}}}
      responses:
        '200':
          description: The stored contacts.
          content: {application/json: {schema: {$ref: '#/components/schemas/Contacts'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/notices:
    parameters:
      - $ref: '#/components/parameters/User'
    get:
      operationId: getNoticeChoices
      summary: Read which kinds of notice a person gets
      x-roles: [responder, operator]
      responses:
        '200':
          description: Each kind.
          content: {application/json: {schema: {$ref: '#/components/schemas/NoticeChoices'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    patch:
      operationId: changeNoticeChoices
      summary: Turn some kinds of notice on or off
      x-roles: [responder, operator]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NoticeChoices'}}}
      responses:
        '200':
          description: Each kind.
          content: {application/json: {schema: {$ref: '#/components/schemas/NoticeChoices'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/commands:
    post:
      operationId: answerOwnPages
      summary: Answer all of a person's pages
      description: >-
        Takes `ack`, `unack`, `snooze 30m`, `escalate`, `escalate to NAME`, `reassign NAME` and
        `cancel`.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Command'}}}
      responses:
        '200':
          description: What happened.
          content: {application/json: {schema: {$ref: '#/components/schemas/CommandReply'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/test-page:
    post:
      operationId: sendTestPage
      summary: Send a test page to each contact, from this peer and without delays
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      responses:
        '200':
          description: What each provider answered.
          content: {application/json: {schema: {$ref: '#/components/schemas/TestResults'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/shifts:
    get:
      operationId: listShifts
      summary: List a person's shifts
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      responses:
        '200':
          description: Those of the next 70 days, in all schedules.
          content: {application/json: {schema: {$ref: '#/components/schemas/Shifts'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/duties:
    get:
      operationId: listDuties
      summary: List a person's duties and absences
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
        - {name: from, in: query, description: The default is now., schema: {type: string}}
        - {name: to, in: query, description: At most 100 days later. The default is 70., schema: {type: string}}
      responses:
        '200':
          description: The duties are cut to the range. The absences are all that have not ended.
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonsDuties'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/away:
    post:
      operationId: addAbsence
      summary: Say that a person is away
      description: For that person, their team's managers and operators.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
        - {name: dry_run, in: query, description: Stores nothing., schema: {type: boolean}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewAbsence'}}}
      responses:
        '200':
          description: The result of a dry run.
          content: {application/json: {schema: {$ref: '#/components/schemas/AddedAbsence'}}}
        '201':
          description: If the person already has an absence with these times, it is that one.
          content: {application/json: {schema: {$ref: '#/components/schemas/AddedAbsence'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/away/{id}:
    delete:
      operationId: endAbsence
      summary: End or cancel an absence
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: Its requests for cover are withdrawn. Overrides stay.
          content: {application/json: {schema: {$ref: '#/components/schemas/Id'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/zone:
    put:
      operationId: chooseZone
      summary: Choose a person's time zone
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ChosenZone'}}}
      responses:
        '200':
          description: It applies until an operator changes the zone in the person's entry.
          content: {application/json: {schema: {$ref: '#/components/schemas/ChosenZone'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/invitation:
    post:
      operationId: invitePerson
      summary: Invite a person to sign in
      description: Operators and managers can send it by e-mail. With `link`, an operator gets it instead.
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      requestBody:
        content: {application/json: {schema: {type: object, properties: {link: {type: boolean}}}}}
      responses:
        '201':
          description: The link works once, within a week.
          content: {application/json: {schema: {$ref: '#/components/schemas/Invitation'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /rooms/{name}/test-page:
    post:
      operationId: sendTestPageToRoom
      summary: Send a test page to a room
      x-roles: [operator]
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: What its provider answered.
          content: {application/json: {schema: {$ref: '#/components/schemas/TestResults'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /people/{user}/calendar:
    post:
      operationId: getCalendarAddress
      summary: Get the address of a person's iCalendar feed, creating it if necessary
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      responses:
        '200':
          description: The address.
          content: {application/json: {schema: {$ref: '#/components/schemas/CalendarAddress'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: revokeCalendarAddress
      summary: Revoke that address
      x-roles: [responder, operator]
      parameters:
        - $ref: '#/components/parameters/User'
      responses:
        '200':
          description: It no longer works.
          content: {application/json: {schema: {$ref: '#/components/schemas/CalendarAddress'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts:
    get:
      operationId: listAlerts
      summary: List alerts with their attention, by id
      description: >-
        An alert is listed for those who may see its incident, and without one for all members. A page can have fewer alerts than
        `limit`, so follow `next` until it is null.
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: state, in: query, schema: {enum: [firing, resolved, closed, all], default: firing}}
        - {name: incident, in: query, schema: {type: string}}
        - {name: service, in: query, schema: {type: string}}
        - name: mine
          in: query
          description: >-
            Lists the most pressing firing alerts first, with their `total` and without `next`.
            `pages` are those that wait for the caller's answer. `teams` are the others that are
            unattended, or belong to one of the caller's teams or to none; without a team, all others.
            It can be combined only with `limit`.
          schema: {enum: [pages, teams]}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 20000, default: 20000}}
        - {name: after, in: query, description: The `next` of a page., schema: {type: string}}
      responses:
        '200':
          description: One page.
          content: {application/json: {schema: {$ref: '#/components/schemas/Alerts'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/{id}/history:
    get:
      operationId: getAlertHistory
      summary: Read an alert's history, the oldest event first
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The events of the firings that the caller may see.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertHistory'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /firings:
    get:
      operationId: listFirings
      summary: Search the times at which alerts have fired, the latest first
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: q, in: query, schema: {type: string}}
        - {name: service, in: query, schema: {type: string}}
        - {name: team, in: query, schema: {type: string}}
        - {name: person, in: query, schema: {type: string}}
        - {name: since, in: query, schema: {type: string}}
        - {name: until, in: query, schema: {type: string}}
        - {name: after, in: query, schema: {type: string}}
        - {name: state, in: query, schema: {enum: [all, ended, firing]}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 50}}
      responses:
        '200':
          description: One page of firings.
          content: {application/json: {schema: {$ref: '#/components/schemas/Firings'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /insights/alerts:
    get:
      operationId: getAlertInsights
      summary: Figures about noise and pages, with or without incidents
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: service, in: query, schema: {type: string}}
        - {name: team, in: query, schema: {type: string}}
        - {name: since, in: query, schema: {type: string}}
        - {name: until, in: query, schema: {type: string}}
      responses:
        '200':
          description: The figures.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertInsights'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/{id}/commands:
    post:
      operationId: runAlertCommand
      summary: Run a command on an alert, or on several at once
      description: >-
        Takes `ack`, `unack`, `snooze 30m`, `escalate`, `escalate to NAME`, `reassign NAME`,
        `cancel`, `resolve`, `declare`, `attach INCIDENT` and `note TEXT`.
      x-roles: [responder, operator]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/AlertCommand'}}}
      responses:
        '200':
          description: What happened.
          content: {application/json: {schema: {$ref: '#/components/schemas/CommandReply'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/alertmanager:
    post:
      operationId: deliverAlertmanager
      summary: Deliver an Alertmanager notification
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/AlertGroup'}}}
      responses:
        '200':
          description: What the delivery led to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/grafana:
    post:
      operationId: deliverGrafana
      summary: Deliver a Grafana notification
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/AlertGroup'}}}
      responses:
        '200':
          description: What the delivery led to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    put:
      operationId: putGrafana
      summary: The same as POST
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/AlertGroup'}}}
      responses:
        '200':
          description: What the delivery led to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/email:
    post:
      operationId: deliverMail
      summary: Deliver an e-mail message as an alert
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {message/rfc822: {schema: {type: string}}}
      responses:
        '200':
          description: What the delivery led to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/{source}:
    get:
      operationId: getAlert
      summary: Read one alert, with its labels, annotations and links
      x-roles: [reader, scribe, responder, operator]
      parameters:
        - {name: source, in: path, required: true, description: The alert's id., schema: {type: string}}
      responses:
        '200':
          description: The alert.
          content: {application/json: {schema: {$ref: '#/components/schemas/Alert'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: deliverAlert
      summary: Deliver alerts from any monitor, or from a named source
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - name: source
          in: path
          required: true
          description: '`generic`, a name from `/monitors`, or one in the section `sources`.'
          schema: {type: string}
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              anyOf:
                - $ref: '#/components/schemas/GenericAlert'
                - $ref: '#/components/schemas/SourceBody'
                - {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/SourceBody'}}
          application/x-www-form-urlencoded: {schema: {$ref: '#/components/schemas/SourceBody'}}
      responses:
        '200':
          description: What the delivery led to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertResult'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/heartbeats/{name}:
    parameters:
      - {name: status, in: query, description: '`down` or `fail` reports a failure.', schema: {type: string}}
      - {name: msg, in: query, description: What the job says about a failure., schema: {type: string}}
      - {name: name, in: path, required: true, schema: {type: string}}
    post:
      operationId: sendHeartbeat
      summary: Send a heartbeat
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        description: Any body counts, unless its `status` is `resolved` or reports a failure.
        content: {application/json: {schema: {type: object, additionalProperties: true}}}
      responses:
        '200':
          description: Whether it counted.
          content: {application/json: {schema: {$ref: '#/components/schemas/Beat'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    get:
      operationId: getHeartbeat
      summary: The same as POST
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: Whether it counted.
          content: {application/json: {schema: {$ref: '#/components/schemas/Beat'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alerts/heartbeats/{name}/{result}:
    parameters:
      - {name: status, in: query, description: '`down` or `fail` reports a failure.', schema: {type: string}}
      - {name: msg, in: query, description: What the job says about a failure., schema: {type: string}}
      - {name: name, in: path, required: true, schema: {type: string}}
      - name: result
        in: path
        required: true
        description: '`fail` or an exit code. `start` and `log` are ignored.'
        schema: {type: string}
    post:
      operationId: sendJobResult
      summary: Send a heartbeat with a job's result
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: Whether it counted as a success.
          content: {application/json: {schema: {$ref: '#/components/schemas/Beat'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    get:
      operationId: getJobResult
      summary: The same as POST
      x-roles: [alerts, operator]
      security: [{token: []}, {basic: []}, {query: []}, {session: []}]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: Whether it counted as a success.
          content: {application/json: {schema: {$ref: '#/components/schemas/Beat'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /alert-rules/test:
    post:
      operationId: testAlertRules
      summary: Show what a delivery would do, and store nothing
      x-roles: [operator]
      parameters:
        - name: source
          in: query
          description: '`alertmanager`, `grafana`, or a source of `/alerts/{source}`.'
          schema: {type: string, default: alertmanager}
        - {name: token, in: query, description: The name of the sender's token., schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              anyOf:
                - $ref: '#/components/schemas/AlertTest'
                - $ref: '#/components/schemas/SourceBody'
      responses:
        '200':
          description: What the delivery would lead to.
          content: {application/json: {schema: {$ref: '#/components/schemas/AlertPlan'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /configuration:
    get:
      operationId: getSection
      summary: Read a section of the file that `muster apply` takes
      description: A responder must be a manager, and name an entry of their team.
      x-roles: [responder, operator]
      parameters:
        - {name: name, in: query, description: Reads only this entry., schema: {type: string}}
        - name: section
          in: query
          required: true
          schema:
            enum: [settings, playbooks, reviews, alerts, sources, heartbeats, models, people,
                   teams, schedules, policies, services, rooms, safeguards, status_page]
      responses:
        '200':
          description: The stored section.
          content: {application/json: {schema: {$ref: '#/components/schemas/Section'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: applySettings
      summary: Apply a file, as `muster apply` does
      description: >-
        A responder must be a manager, and change only what their team owns. A planner must pass
        `dry_run`.
      x-roles: [planner, responder, operator]
      parameters:
        - name: if_version
          in: query
          description: >-
            The `version` of the file's one section or entry, or `none` for new entries. If it
            differs, the status is 409.
          schema: {type: string}
        - {name: dry_run, in: query, schema: {type: boolean}}
        - name: strict
          in: query
          description: Refuses a change that silences urgent alerts, with the status 422.
          schema: {type: boolean}
        - name: prune
          in: query
          description: Deletes the named entries that a section of the file lacks.
          schema: {type: boolean}
        - {name: message, in: query, description: For the audit log., schema: {type: string}}
        - {name: file, in: query, description: For the audit log., schema: {type: string}}
        - {name: user, in: query, description: Added to the author's name., schema: {type: string}}
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content:
          application/json: {schema: {type: object, additionalProperties: true}}
          application/yaml: {schema: {type: object, additionalProperties: true}}
      responses:
        '200':
          description: What has changed, or would change.
          content: {application/json: {schema: {$ref: '#/components/schemas/Applied'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /mcp:
    post:
      operationId: sendMcpMessage
      summary: Serve an agent over the Model Context Protocol
      description: The bodies are JSON-RPC messages, which that protocol defines.
      x-roles: [reader, scribe, responder, operator]
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, additionalProperties: true}}}
      responses:
        '200':
          description: The result of a request, or its error.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
        '202': {description: The message was a notification.}
        4XX:
          description: An error of the API, or of the protocol.
          content: {application/json: {schema: {type: object, additionalProperties: true}}}
        '503': {$ref: '#/components/responses/Error'}
  /tracker:
    get:
      operationId: getTracker
      summary: Show the tracker, and the kinds
      x-roles: [operator]
      responses:
        '200':
          description: The tracker, without its token.
          content: {application/json: {schema: {$ref: '#/components/schemas/Tracker'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    patch:
      operationId: setTracker
      summary: Set the tracker for the cluster
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ProviderChange'}}}
      responses:
        '200':
          description: The stored section.
          content: {application/json: {schema: {$ref: '#/components/schemas/StoredSection'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: removeTracker
      summary: Remove the cluster's tracker
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The stored section.
          content: {application/json: {schema: {$ref: '#/components/schemas/StoredSection'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}

  /tracker/test:
    post:
      operationId: testTracker
      summary: Test the tracker's settings
      description: It lists the project's tickets from this peer, and creates none.
      x-roles: [operator]
      responses:
        '200':
          description: What the tracker answered.
          content: {application/json: {schema: {$ref: '#/components/schemas/TrackerTest'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}

  /providers:
    get:
      operationId: listProviders
      summary: List the paging providers
      x-roles: [operator]
      responses:
        '200':
          description: Their settings, without secrets.
          content: {application/json: {schema: {$ref: '#/components/schemas/Providers'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /providers/{name}:
    patch:
      operationId: setProvider
      summary: Set or change a provider for the cluster
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/Confirm'
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ProviderChange'}}}
      responses:
        '200':
          description: The provider.
          content: {application/json: {schema: {$ref: '#/components/schemas/Provider'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: removeProvider
      summary: Remove the cluster's settings of a provider
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Name'
        - $ref: '#/components/parameters/Confirm'
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The provider.
          content: {application/json: {schema: {$ref: '#/components/schemas/Provider'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /providers/{name}/test-page:
    post:
      operationId: sendTestPageThroughProvider
      summary: Send a test page from this peer
      description: The name can also be one of its channels, such as `voice`.
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TestAddress'}}}
      responses:
        '200':
          description: What the provider answered.
          content: {application/json: {schema: {$ref: '#/components/schemas/TestResults'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /tokens:
    get:
      operationId: listTokens
      summary: List the granted tokens
      x-roles: [operator]
      responses:
        '200':
          description: Their names, including revoked ones.
          content: {application/json: {schema: {$ref: '#/components/schemas/Tokens'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: grantToken
      summary: Grant a new token
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewToken'}}}
      responses:
        '200':
          description: The token. It cannot be read again.
          content: {application/json: {schema: {$ref: '#/components/schemas/GrantedToken'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /tokens/revoke:
    post:
      operationId: revokeToken
      summary: Revoke a token permanently
      x-roles: [operator]
      parameters:
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TokenName'}}}
      responses:
        '200':
          description: It is revoked.
          content: {application/json: {schema: {$ref: '#/components/schemas/RevokedToken'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /sign-in:
    get:
      operationId: listSignInMethods
      summary: List the ways to sign in that this peer offers
      security: []
      responses:
        '200':
          description: The ways besides `/ir web` and tokens.
          content: {application/json: {schema: {$ref: '#/components/schemas/SignInMethods'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /sign-in/link:
    post:
      operationId: requestSignInLink
      summary: Send a sign-in link to a paging contact
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/LinkRequest'}}}
      responses:
        '202':
          description: The same for known and unknown addresses.
          content: {application/json: {schema: {$ref: '#/components/schemas/LinkRequested'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /oidc/start:
    get:
      operationId: startSingleSignOn
      summary: Start single sign-on in a browser
      security: []
      responses:
        '303':
          description: Leads to the provider, and sets the cookie `muster_oidc`.
          content: {text/plain: {}}
        4XX: {$ref: '#/components/responses/WebPage'}
        5XX: {$ref: '#/components/responses/WebPage'}
  /oidc/callback:
    get:
      operationId: finishSingleSignOn
      summary: Receive the browser back from the provider
      security: []
      parameters:
        - {name: muster_oidc, in: cookie, required: true, schema: {type: string}}
        - {name: state, in: query, required: true, schema: {type: string}}
        - {name: code, in: query, schema: {type: string}}
        - {name: iss, in: query, schema: {type: string}}
        - {name: error, in: query, schema: {type: string}}
      responses:
        '303':
          description: Leads to a one-time link of the console.
          content: {text/plain: {}}
        4XX: {$ref: '#/components/responses/WebPage'}
        5XX: {$ref: '#/components/responses/WebPage'}
  /session:
    post:
      operationId: signIn
      summary: Sign in and set the session cookie
      security: []
      parameters:
        - {name: X-Muster-CSRF, in: header, required: true, schema: {type: string}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SignIn'}}}
      responses:
        '200':
          description: The new session.
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    get:
      operationId: getSession
      summary: Show the caller and the peer's state
      description: It also renews the session.
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The session.
          content: {application/json: {schema: {$ref: '#/components/schemas/Session'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    delete:
      operationId: signOut
      summary: Sign out
      x-roles: [reader, scribe, responder, operator]
      responses:
        '200':
          description: The session has ended.
          content:
            application/json: {schema: {type: object, additionalProperties: true}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /sign-ins:
    get:
      operationId: listSignIns
      summary: List who is signed in
      x-roles: [operator]
      parameters:
        - {name: after, in: query, schema: {type: string}}
      responses:
        '200':
          description: One page.
          content: {application/json: {schema: {$ref: '#/components/schemas/SignIns'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
    post:
      operationId: createSignInLink
      summary: Create a one-time link that signs a Slack user in
      x-roles: [operator]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/NewSignInLink'}}}
      responses:
        '201':
          description: The link.
          content: {application/json: {schema: {$ref: '#/components/schemas/SignInLink'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /sign-ins/{subject}:
    delete:
      operationId: revokeSignIns
      summary: End all sessions and links of a user or a token
      x-roles: [operator]
      parameters:
        - {name: subject, in: path, required: true, schema: {type: string}, example: user-U012AB3CD}
        - $ref: '#/components/parameters/Wait'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: They have ended.
          content: {application/json: {schema: {$ref: '#/components/schemas/Revocation'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /health:
    get:
      operationId: getHealth
      summary: Show the findings about paging, settings and deliveries
      x-roles: [reader, operator]
      responses:
        '200':
          description: Those that the caller may read. `/cluster` has the findings about peers.
          content: {application/json: {schema: {$ref: '#/components/schemas/Health'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /cluster:
    get:
      operationId: getCluster
      summary: Read this peer's status, and the health findings of all peers
      x-roles: [reader, operator]
      responses:
        '200':
          description: The view of this peer.
          content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /models:
    get:
      operationId: listModels
      summary: List the read models
      x-roles: [reader, operator]
      parameters:
        - {name: format, in: query, schema: {enum: [json, csv]}}
      responses:
        '200':
          description: The models.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Models'}}
            text/csv: {schema: {type: string}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /models/{name}:
    get:
      operationId: getModel
      summary: Read a model's result
      x-roles: [reader, operator]
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: format, in: query, schema: {enum: [json, csv]}}
        - name: days
          in: query
          description: For the model `stats`.
          schema: {type: integer, minimum: 1}
      responses:
        '200':
          description: The result.
          content:
            application/json: {schema: {$ref: '#/components/schemas/ModelResult'}}
            text/csv: {schema: {type: string}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /personas:
    get:
      operationId: listPersonas
      summary: List users and their pairs
      x-roles: [reader, operator]
      parameters:
        - {name: team, in: query, schema: {type: string}}
        - {name: user, in: query, schema: {type: string}}
        - {name: after, in: query, schema: {type: string}}
      responses:
        '200':
          description: One page.
          content: {application/json: {schema: {$ref: '#/components/schemas/Personas'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /personas/picture:
    get:
      operationId: getPicture
      summary: Read a stored picture
      x-roles: [reader, operator]
      parameters:
        - {name: hash, in: query, required: true, schema: {type: string}}
      responses:
        '200':
          description: The picture.
          content:
            image/*: {}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /webhooks:
    get:
      operationId: listWebhooks
      summary: Show the state of outgoing webhooks
      x-roles: [reader, operator]
      responses:
        '200':
          description: One entry per endpoint.
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}
  /openapi.yaml:
    get:
      operationId: getOpenApi
      summary: Read this document
      security: []
      responses:
        '200':
          description: This document.
          content:
            application/yaml: {schema: {type: string}}
        4XX: {$ref: '#/components/responses/Error'}
        '503': {$ref: '#/components/responses/Error'}

components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    basic: {type: http, scheme: basic, description: The password is a token with the role `alerts`.}
    query: {type: apiKey, in: query, name: token, description: A token with the role `alerts`.}
    session:
      description: A request other than GET also needs the header X-Muster-CSRF.
      type: apiKey
      in: cookie
      name: muster_session
  parameters:
    Workspace: {name: workspace, in: path, required: true, schema: {type: string}}
    Key: {name: key, in: path, required: true, schema: {type: string}}
    Service:
      name: service
      in: query
      description: Only incidents of this service.
      schema: {type: string}
    Label:
      name: label
      in: query
      description: Only incidents with this label, such as `region=eu`. `region=` selects those without it.
      schema: {type: string}
    Team:
      name: team
      in: query
      description: Only incidents that page the team, or in which one of its members takes part.
      schema: {type: string}
    Name: {name: name, in: path, required: true, schema: {type: string}}
    User:
      name: user
      in: path
      required: true
      description: '`me`, a handle, an e-mail address or a Slack user id. Only operators may name someone else.'
      schema: {type: string}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 200, default: 50}}
    After: {name: after, in: query, description: The `next` of the previous page., schema: {type: string}}
    Confirm:
      name: confirm
      in: query
      description: With `false`, a change gets 428 if someone on call could no longer be paged.
      schema: {type: boolean}
    Wait:
      name: wait
      in: query
      description: Either `local`, `all` or a number of peers.
      schema: {type: string}
    Timeout: {name: timeout, in: query, schema: {type: string}}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: Repeating the request with this key, on any peer, changes nothing more.
      schema: {type: string, maxLength: 255}
  responses:
    Error:
      description: Nothing was changed, except by a delivery of alerts.
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
    WebPage:
      description: A page that gives the reason.
      content: {text/html: {}}
    Result:
      description: The incident after the request.
      headers:
        Idempotent-Replayed:
          description: Present if an earlier request with this key made the change.
          schema: {const: 'true'}
      content: {application/json: {schema: {$ref: '#/components/schemas/Result'}}}
  schemas:
    Phase: {enum: [investigating, identified, monitoring, resolved]}
    PersonId:
      description: >-
        A Slack user id, `P-` and the handle of a person without Slack, or `@` and the name of a
        token. A request can also give `me`, a handle or an e-mail address.
      type: string
    Error:
      type: object
      required: [error]
      properties:
        error: {type: string}
        alert: {type: string, description: The alert that was raised for an unreadable body.}
        buttons: {$ref: '#/components/schemas/Buttons'}
    Buttons:
      description: >-
        Commands that the caller may want next. Send `text` to the `/commands` of the same incident
        or alert. `ack all` goes to `/people/me/commands`.
      type: array
      items:
        type: object
        required: [label, text]
        properties:
          label: {type: string}
          text: {type: string}
    ConfirmedResolution:
      description: If the request resolves the incident, it also closes the unanswered alerts.
      type: boolean
    Person:
      type: object
      required: [id, name]
      properties:
        id: {$ref: '#/components/schemas/PersonId'}
        name: {type: string}
        handle: {type: string, description: Only in the list of people.}
    OnCallReport:
      type: object
      required: [from, to, ended, people]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        ended: {type: boolean, description: 'If false, the hours include shifts that are still to come.'}
        people:
          type: array
          items:
            type: object
            required: [person, zone, schedules, hours, night_hours, weekend_hours,
                       night_or_weekend_hours, pages, night_pages, incident_hours]
            properties:
              person: {$ref: '#/components/schemas/Person'}
              zone: {type: string}
              schedules: {type: array, items: {type: string}}
              hours: {type: number}
              night_hours: {type: number}
              weekend_hours: {type: number}
              night_or_weekend_hours: {type: number}
              pages: {type: integer}
              night_pages: {type: integer}
              incident_hours: {type: number}
    Severity:
      type: object
      required: [name, label]
      properties:
        name: {type: string}
        label: {type: string}
    Channel:
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: [string, 'null']}
    Mark:
      description: Null for a real incident. The others are left out of statistics and read models.
      enum: [drill, false_alarm, duplicate, null]
    IncidentSummary:
      type: object
      required: [id, title, state, phase, severity, lead, private, channel, started_at, resolved_at,
                 updated_at, open_tasks, total_tasks, conflict_count, paging, paging_since]
      properties:
        id:
          description: The workspace, a slash and the key. It never changes.
          type: string
        title: {type: string}
        state: {enum: [open, resolved, undeclared]}
        phase: {oneOf: [{$ref: '#/components/schemas/Phase'}, {type: 'null'}]}
        severity: {oneOf: [{$ref: '#/components/schemas/Severity'}, {type: 'null'}]}
        lead: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        service: {type: [string, 'null']}
        labels: {type: object, additionalProperties: {type: string}}
        private:
          description: Also true while Slack has not said whether the channel is public.
          type: boolean
        channel:
          description: Null until Slack has created it.
          oneOf: [{$ref: '#/components/schemas/Channel'}, {type: 'null'}]
        started_at:
          description: The declaration or an earlier detection, unless it has been corrected.
          type: string
          format: date-time
        resolved_at: {type: [string, 'null'], format: date-time}
        mark: {$ref: '#/components/schemas/Mark'}
        duplicate_of: {type: [string, 'null']}
        updated_at: {type: string, format: date-time}
        open_tasks: {type: integer}
        total_tasks: {type: integer}
        conflict_count: {type: integer}
        paging:
          description: The people whose answer a page is waiting for.
          type: array
          items: {$ref: '#/components/schemas/Person'}
        paging_since:
          description: When the newest such page began.
          type: [string, 'null']
          format: date-time
        postmortem_due:
          description: Only with `postmortems=true`. Null unless it needs one that is still a draft.
          type: [string, 'null']
          format: date-time
        matches:
          description: Only in the result of a search.
          type: array
          maxItems: 3
          items: {$ref: '#/components/schemas/Match'}
    Match:
      type: object
      required: [in, label, text]
      properties:
        in: {enum: [name, title, postmortem, task, update, note, message, alert, label]}
        label:
          description: A task's number, or the name of a section or a label. Otherwise empty.
          type: string
        text: {type: string, description: The text around the first word that matches.}
    IncidentPage:
      type: object
      required: [incidents, next, partial, version]
      properties:
        incidents: {type: array, items: {$ref: '#/components/schemas/IncidentSummary'}}
        next: {type: [string, 'null']}
        partial:
          description: The peer is still building its index.
          type: boolean
        version: {type: string}
    Incident:
      allOf: [{$ref: '#/components/schemas/IncidentSummary'}]
      type: object
      required: [version, at, declared_by, channel_error, latest_update, roles, participants,
                 versions, tasks, conflicts, postmortem]
      properties:
        version: {type: string}
        at: {type: [string, 'null'], format: date-time}
        declared_at: {type: [string, 'null'], format: date-time}
        detected_at: {type: [string, 'null'], format: date-time}
        call_url: {type: [string, 'null']}
        paged_nobody:
          description: It is open, has one of the two highest severities, and has paged nobody.
          type: boolean
        links:
          description: From playbooks, as are the invitations.
          type: array
          items:
            type: object
            required: [title, url]
            properties: {title: {type: string}, url: {type: string}}
        invited: {type: array, items: {$ref: '#/components/schemas/Person'}}
        update_every_minutes: {type: integer, description: Zero if no updates are due.}
        declared_by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        channel_error:
          description: Why Slack refused to create the channel.
          type: [string, 'null']
        latest_update: {oneOf: [{$ref: '#/components/schemas/Update'}, {type: 'null'}]}
        roles: {type: array, items: {$ref: '#/components/schemas/Role'}}
        participants: {type: array, items: {$ref: '#/components/schemas/Person'}}
        versions: {$ref: '#/components/schemas/IncidentVersions'}
        tasks: {type: array, items: {$ref: '#/components/schemas/Task'}}
        conflicts: {type: array, items: {$ref: '#/components/schemas/Conflict'}}
        merge_report:
          description: What was merged, and what was ended while someone worked on it. Empty with `at`.
          type: array
          items: {$ref: '#/components/schemas/MergeItem'}
        postmortem:
          type: object
          required: [state, conflicts]
          properties:
            state: {$ref: '#/components/schemas/PostmortemState'}
            conflicts:
              description: The sections that have several versions.
              type: array
              items: {enum: [summary, impact, cause, lessons]}
        firing_alerts: {type: integer, description: Zero with `at`.}
        unattended_alerts: {type: integer}
        storm: {type: boolean, description: Whether it sums up an alert storm.}
        pages:
          description: The oldest first. Empty with `at`.
          type: array
          items: {$ref: '#/components/schemas/Page'}
    Page:
      type: object
      required: [id, state, policy, started_at, started_by, people, acknowledgements]
      properties:
        id: {type: string}
        state:
          description: '`held` means that a maintenance window covers all of its firing alerts.'
          enum: [escalating, unanswered, held, acknowledged, stopped]
        policy: {type: [string, 'null'], description: A policy or a schedule. Null for a person.}
        started_at: {type: string, format: date-time}
        started_by: {$ref: '#/components/schemas/Person'}
        people: {type: array, items: {$ref: '#/components/schemas/Person'}}
        acknowledgements:
          type: array
          items:
            type: object
            required: [by, at]
            properties:
              by: {$ref: '#/components/schemas/Person'}
              at: {type: string, format: date-time}
        answer:
          description: >-
            The latest answer to the page, which `state` does not show: a snoozed page is `stopped`.
            An answer to a single alert is in that alert's `attention`.
          type: [object, 'null']
          required: [kind, by, at, until]
          properties:
            kind: {enum: [acknowledged, snoozed, escalated, reassigned, unacknowledged, canceled]}
            by: {$ref: '#/components/schemas/Person'}
            at: {type: string, format: date-time}
            until:
              description: When paging continues after a snooze, or after canceling an alert's page.
              type: [string, 'null']
              format: date-time
    Update:
      type: object
      required: [text, by, at]
      properties:
        text: {type: string}
        by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        at: {type: string, format: date-time}
    Role:
      type: object
      required: [name, person]
      properties:
        name: {type: string}
        person: {$ref: '#/components/schemas/Person'}
    IncidentVersions:
      description: In a request, a field that no longer has this version makes it fail with 409.
      type: object
      properties:
        title: {type: string}
        severity: {type: string}
        lead: {type: string}
        phase: {type: string}
    TaskVersions:
      type: object
      properties:
        text: {type: string}
        status: {type: string}
    Task:
      type: object
      required: [id, number, text, status, finished, removed, assignees, created_at, due, versions]
      properties:
        id: {type: string}
        number: {type: string}
        text: {type: string}
        status: {type: string}
        finished: {type: boolean}
        removed: {type: boolean}
        assignees: {type: array, items: {$ref: '#/components/schemas/Person'}}
        created_at: {type: string, format: date-time}
        due: {$ref: '#/components/schemas/DueDate'}
        role: {type: [string, 'null'], description: The role whose holder gets the task.}
        ticket: {$ref: '#/components/schemas/Ticket'}
        versions: {$ref: '#/components/schemas/TaskVersions'}
    DueDate:
      description: The task is overdue once this day has ended in UTC. Null for none.
      type: [string, 'null']
      format: date
    OpenTask:
      type: object
      required: [id, number, text, status, assignees, created_at, due, overdue, follow_up, incident]
      properties:
        id: {type: string}
        number: {type: string}
        text: {type: string, description: Cut after 300 characters.}
        status: {type: string}
        assignees: {type: array, items: {$ref: '#/components/schemas/Person'}}
        created_at: {type: string, format: date-time}
        due: {$ref: '#/components/schemas/DueDate'}
        ticket: {$ref: '#/components/schemas/Ticket'}
        overdue: {type: boolean}
        follow_up: {type: boolean}
        incident: {$ref: '#/components/schemas/IncidentSummary'}
    OpenTaskPage:
      type: object
      required: [tasks, total, next, partial, version]
      properties:
        tasks: {type: array, items: {$ref: '#/components/schemas/OpenTask'}}
        total: {type: integer, description: Of all pages.}
        next: {type: [string, 'null']}
        partial: {type: boolean}
        version: {type: string}
    TaskList:
      type: object
      required: [tasks]
      properties:
        tasks: {type: array, items: {$ref: '#/components/schemas/Task'}}
    Conflict:
      type: object
      required: [field, label, task, version, values]
      properties:
        field: {type: string}
        label: {type: string}
        task: {type: [string, 'null']}
        version: {type: string}
        values: {type: array, items: {$ref: '#/components/schemas/ConflictValue'}}
    ConflictValue:
      type: object
      required: [choice, text, by, at, shown]
      properties:
        choice: {type: string}
        text: {type: string}
        by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        at: {type: string, format: date-time}
        shown: {type: boolean}
    Timeline:
      type: object
      required: [timeline]
      properties:
        timeline: {type: array, items: {$ref: '#/components/schemas/TimelineEntry'}}
    TimelineEntry:
      type: object
      required: [id, key_event, at, text, type, actor]
      properties:
        id: {type: string}
        key_event: {type: boolean, description: Whether it is chosen for the postmortem.}
        at: {type: string, format: date-time}
        text: {type: string}
        type:
          description: The type of the first event, such as task.added.
          type: string
        actor: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        note:
          description: Present if the entry is a note.
          type: object
          required: [id, text]
          properties:
            id: {type: string}
            text: {type: string}
    PostmortemState: {enum: [draft, in_review, published]}
    Postmortem:
      type: object
      required: [state, sections]
      properties:
        state: {$ref: '#/components/schemas/PostmortemState'}
        sections:
          type: object
          required: [summary, impact, cause, lessons]
          additionalProperties: {$ref: '#/components/schemas/PostmortemSection'}
    PostmortemSection:
      type: object
      required: [text, version, texts]
      properties:
        text: {type: string, description: 'The Markdown of all `texts`, joined.'}
        version: {type: string}
        texts:
          description: The oldest first. There are several after concurrent edits.
          type: array
          items:
            type: object
            required: [text, html, by, at]
            properties:
              text: {type: string}
              html: {type: string, description: 'It has no raw HTML, pictures or unsafe links.'}
              by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
              at: {type: string, format: date-time}
    SectionText:
      description: Markdown. Null or an empty text clears the section.
      type: [string, 'null']
      maxLength: 10000
    PostmortemChange:
      type: object
      properties:
        summary: {$ref: '#/components/schemas/SectionText'}
        impact: {$ref: '#/components/schemas/SectionText'}
        cause: {$ref: '#/components/schemas/SectionText'}
        lessons: {$ref: '#/components/schemas/SectionText'}
        versions:
          description: >-
            The `version` that the author saw, by section. Texts that they did not see are kept. The
            status is 409 if this peer lacks that version, or if a section has several texts and no
            version is given.
          type: object
          additionalProperties: {type: string}
        state: {$ref: '#/components/schemas/PostmortemState'}
        add_key_events: {$ref: '#/components/schemas/TimelineIds'}
        remove_key_events: {$ref: '#/components/schemas/TimelineIds'}
    TimelineIds: {type: array, maxItems: 100, items: {type: string}}
    Insights:
      type: object
      required: [since, weeks, time_to_acknowledge, time_to_resolve, alerts, pages, follow_ups,
                 partial]
      properties:
        since: {type: string, format: date-time}
        weeks:
          type: array
          items:
            type: object
            required: [since, until, severities]
            properties:
              since: {type: string, format: date-time}
              until: {type: string, format: date-time}
              severities:
                description: Incidents by the name of their severity, which is empty for none.
                type: object
                additionalProperties: {type: integer}
        time_to_acknowledge: {$ref: '#/components/schemas/Durations'}
        time_to_resolve: {$ref: '#/components/schemas/Durations'}
        alerts:
          type: array
          items:
            type: object
            required: [name, firings, incidents]
            properties:
              name: {type: string}
              firings: {type: integer}
              incidents: {type: integer}
        pages:
          type: array
          items:
            type: object
            required: [person, pages, at_night]
            properties:
              person: {$ref: '#/components/schemas/Person'}
              pages: {type: integer}
              at_night: {type: integer}
        follow_ups:
          type: object
          required: [open, overdue]
          properties:
            open: {type: integer}
            overdue: {type: integer}
        services:
          type: array
          items:
            type: object
            required: [name, incidents]
            properties: {name: {type: string}, incidents: {type: integer}}
        fields:
          type: array
          items:
            type: object
            required: [name, label, values]
            properties:
              name: {type: string}
              label: {type: string}
              values:
                type: array
                items:
                  type: object
                  required: [value, incidents]
                  properties: {value: {type: string}, incidents: {type: integer}}
        partial: {type: boolean}
    Durations:
      type: object
      required: [incidents, median_seconds, p90_seconds]
      properties:
        incidents: {type: integer}
        median_seconds: {type: [integer, 'null']}
        p90_seconds: {type: [integer, 'null']}
    Result:
      type: object
      required: [incident, task, changed, remarks]
      properties:
        incident: {$ref: '#/components/schemas/Incident'}
        task: {oneOf: [{$ref: '#/components/schemas/Task'}, {type: 'null'}]}
        changed: {type: boolean}
        remarks: {type: array, items: {type: string}}
        buttons: {$ref: '#/components/schemas/Buttons'}
    NewIncident:
      type: object
      required: [title]
      properties:
        title: {type: string, minLength: 1, maxLength: 150}
        severity: {type: string}
        lead: {$ref: '#/components/schemas/PersonId'}
        private: {type: boolean}
        page: {type: string, description: "Whom to page: a person, team, service, policy or schedule."}
        reason: {type: string, maxLength: 1000, description: For that page.}
        service: {type: [string, 'null']}
        labels: {$ref: '#/components/schemas/LabelChange'}
        wake:
          description: >-
            True also pages the service. False pages nobody, except for `page`. Without it, only the
            severity and the playbooks page.
          type: boolean
        workspace:
          description: The id of the workspace for the channel, if there are several.
          type: string
    LabelChange:
      description: Null or an empty text removes a label. Labels that are not named stay.
      type: object
      additionalProperties: {type: [string, number, boolean, 'null']}

    PlannedDeclaration:
      type: object
      properties:
        severity: {type: string}
        service: {type: [string, 'null']}
        labels: {$ref: '#/components/schemas/LabelChange'}

    DeclarationPreview:
      type: object
      required: [pages, playbooks, invited]
      properties:
        invited:
          description: Those whom the playbooks invite. They can see a private incident too.
          type: array
          items: {$ref: '#/components/schemas/Person'}
        pages:
          type: array
          items:
            type: object
            required: [target, reason, people]
            properties:
              target: {type: string}
              reason: {type: string}
              people: {type: array, items: {$ref: '#/components/schemas/Person'}}
        playbooks: {type: array, items: {type: string}}

    NewTicket:
      type: object
      properties:
        confirm: {type: boolean, description: Required unless the incident is known to be public.}

    Ticket:
      description: Null until someone asks for one.
      type: [object, 'null']
      required: [state, reason, links]
      properties:
        state: {enum: [waiting, created, refused]}
        reason: {type: [string, 'null'], description: Why it was refused or is delayed.}
        links:
          type: array
          items:
            type: object
            required: [url, name]
            properties: {url: {type: string}, name: {type: string}}

    Tracker:
      type: object
      required: [tracker, kinds]
      properties:
        tracker:
          type: [object, 'null']
          required: [kind, title, url, project, user]
          additionalProperties: {type: string}
        kinds:
          type: array
          items:
            type: object
            required: [name, title, url, project_hint, token_hint, needs_user, has_run]
            properties:
              name: {type: string}
              title: {type: string}
              url: {type: string, description: 'The default, or empty.'}
              project_hint: {type: string}
              token_hint: {type: string}
              needs_user: {type: boolean}
              has_run: {type: boolean}

    TrackerTest:
      type: object
      required: [ok, message]
      properties:
        ok: {type: boolean}
        message: {type: string}

    StoredSection:
      description: As `muster settings set --json` prints it. Secrets are hidden.
      type: object
      additionalProperties: true

    NewPage:
      type: object
      required: [to]
      properties:
        to: {type: string}
        reason: {type: string, maxLength: 1000}
    NoticeChoices:
      type: object
      properties:
        shift_ahead: {type: boolean}
        handoff: {type: boolean}
        swap: {type: boolean}
        override: {type: boolean}
        role: {type: boolean}
        task: {type: boolean}
        update: {type: boolean}
        reminder: {type: boolean}
        alert_ended: {type: boolean}
    AlertHistory:
      type: object
      required: [events, why]
      properties:
        events: {type: array, items: {$ref: '#/components/schemas/HistoryEvent'}}
        why:
          description: Why this alert last paged the caller.
          type: [object, 'null']
          properties:
            time: {type: string, format: date-time}
            text: {type: string}
    HistoryEvent:
      type: object
      required: [type, time, text]
      properties:
        id: {type: string}
        type: {type: string}
        time: {type: string, format: date-time}
        text: {type: string}
        actor: {type: object, properties: {id: {type: string}}}
        subject: {type: string}
        value: {type: string}
        page: {type: string}
        until: {type: string, format: date-time}
        message: {type: string}
        urgent: {type: boolean}
        count: {type: integer}
    AlertHeading:
      type: object
      required: [id, title, service, severity, incident]
      properties:
        id: {type: string}
        title: {type: string}
        service: {type: [string, 'null']}
        severity: {type: [string, 'null']}
        incident: {type: [string, 'null']}
    Firings:
      type: object
      required: [firings, next, partial]
      properties:
        firings: {type: array, items: {$ref: '#/components/schemas/Firing'}}
        next: {type: [string, 'null']}
        partial: {type: boolean, description: The peer is still reading its alerts.}
    Firing:
      type: object
      required: [alert, started_at, ended_at, paged, acknowledged_by]
      properties:
        alert: {$ref: '#/components/schemas/AlertHeading'}
        started_at: {type: string, format: date-time}
        ended_at: {type: [string, 'null'], format: date-time}
        paged: {type: array, items: {$ref: '#/components/schemas/Person'}}
        page: {type: [string, 'null'], description: Equal for firings that shared their first page.}
        acknowledged_by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
    AlertNoise:
      type: object
      required: [alert, firings, pages]
      properties:
        alert: {$ref: '#/components/schemas/AlertHeading'}
        firings: {type: integer}
        pages: {type: integer}
        delay: {type: string, description: The policy's delay that would have spared these pages.}
    AlertInsights:
      type: object
      required: [since, firings, pages, time_to_acknowledge, noisiest, self_ending, people, partial]
      properties:
        since: {type: string, format: date-time}
        firings: {type: integer}
        pages: {type: integer}
        time_to_acknowledge:
          type: object
          properties:
            firings: {type: integer}
            median_seconds: {type: [integer, 'null']}
            p90_seconds: {type: [integer, 'null']}
        noisiest: {type: array, items: {$ref: '#/components/schemas/AlertNoise'}}
        self_ending: {type: array, items: {$ref: '#/components/schemas/AlertNoise'}}
        people:
          type: array
          items:
            type: object
            properties:
              person: {$ref: '#/components/schemas/Person'}
              pages: {type: integer}
              at_night: {type: integer}
        partial: {type: boolean}
    IncidentChange:
      type: object
      properties:
        title: {type: string, minLength: 1, maxLength: 150}
        severity: {type: string}
        lead: {oneOf: [{$ref: '#/components/schemas/PersonId'}, {type: 'null'}]}
        phase: {$ref: '#/components/schemas/Phase'}
        roles: {type: object, additionalProperties: {type: [string, 'null']}}
        service: {type: [string, 'null']}
        labels: {$ref: '#/components/schemas/LabelChange'}
        call_url: {type: [string, 'null'], maxLength: 600}
        versions: {$ref: '#/components/schemas/IncidentVersions'}
        started_at:
          description: Null takes back the correction, as for the next two.
          type: [string, 'null']
          format: date-time
        detected_at: {type: [string, 'null'], format: date-time}
        resolved_at:
          description: A time also resolves an open incident.
          type: [string, 'null']
          format: date-time
        mark: {$ref: '#/components/schemas/Mark'}
        duplicate_of:
          description: An incident's id. It implies the mark `duplicate`.
          type: [string, 'null']
        confirm: {$ref: '#/components/schemas/ConfirmedResolution'}
    NewUpdate:
      type: object
      required: [text]
      properties:
        confirm: {$ref: '#/components/schemas/ConfirmedResolution'}
        text: {type: string, minLength: 1, maxLength: 3000}
        phase: {$ref: '#/components/schemas/Phase'}
    NewTask:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 3000}
        assignees: {type: array, items: {$ref: '#/components/schemas/PersonId'}}
        status: {type: string}
        due: {$ref: '#/components/schemas/DueDate'}
    TaskChange:
      type: object
      properties:
        text: {type: string, minLength: 1, maxLength: 3000}
        status: {type: string}
        assign: {type: array, items: {$ref: '#/components/schemas/PersonId'}}
        unassign: {type: array, items: {$ref: '#/components/schemas/PersonId'}}
        removed: {type: boolean}
        due: {$ref: '#/components/schemas/DueDate'}
        versions: {$ref: '#/components/schemas/TaskVersions'}
    NewNote:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 3000}
        task: {type: string}
        at:
          description: The past time that the note is about.
          type: string
          format: date-time
    NoteChange:
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 3000}
    Choice:
      type: object
      required: [field, choice]
      properties:
        field: {type: string}
        choice: {type: string}
        version: {type: string}
    MergeItem:
      type: object
      required: [id, text, choices]
      properties:
        id: {type: string}
        text: {type: string}
        choices: {type: array, items: {type: string}, description: Empty if it needs no decision.}
    MergeChoice:
      type: object
      required: [id, choice]
      properties:
        id: {type: string}
        choice: {type: string, description: One of the item's choices.}
    Command:
      type: object
      required: [text]
      properties:
        text: {type: string}
    AlertCommand:
      type: object
      required: [text]
      properties:
        text: {type: string}
        with:
          description: The ids of further alerts. If one is unknown, nothing is done.
          type: array
          maxItems: 200
          items: {type: string}
    IncidentCommand:
      type: object
      required: [text]
      properties:
        text: {type: string}
        confirm: {$ref: '#/components/schemas/ConfirmedResolution'}
    CommandReply:
      type: object
      required: [reply, changed]
      properties:
        reply: {type: string}
        changed: {type: boolean}
        incident: {type: string, description: That an alert has been put on.}
        buttons: {$ref: '#/components/schemas/Buttons'}
    Version:
      type: object
      required: [version]
      properties:
        version: {type: string}
    Settings:
      type: object
      required: [statuses, severities, phases, playbooks]
      properties:
        statuses: {type: array, items: {$ref: '#/components/schemas/Status'}}
        severities: {type: array, items: {$ref: '#/components/schemas/Severity'}}
        phases: {type: array, items: {$ref: '#/components/schemas/Phase'}}
        tracker: {type: [string, 'null'], description: 'Its name, such as Gitea.'}
        fields:
          type: array
          items:
            type: object
            required: [name, label, choices]
            properties:
              name: {type: string}
              label: {type: string}
              choices: {type: array, items: {type: string}}
        services:
          description: Empty for a guest.
          type: array
          items:
            type: object
            required: [name, label]
            properties: {name: {type: string}, label: {type: string}}
        playbooks: {type: array, items: {type: string}}
    Status:
      type: object
      required: [name, finished]
      properties:
        name: {type: string}
        finished: {type: boolean}
    People:
      type: object
      required: [people]
      properties:
        people: {type: array, items: {$ref: '#/components/schemas/Person'}}
    Names:
      description: The known names of the people in the response, by id.
      type: object
      additionalProperties: {type: string}
    Strings: {type: array, items: {type: string}}
    Directory:
      type: object
      required: [people, teams, schedules, policies, services, rooms, channels]
      properties:
        fallback: {type: [string, 'null'], description: The value of `safeguards.fallback`.}
        people:
          description: Everyone whom `people`, a team, a schedule or a policy names.
          type: array
          items:
            type: object
            required: [id, entry, name, zone, listed, operator, deactivated, channels]
            properties:
              id: {$ref: '#/components/schemas/PersonId'}
              entry: {type: string, description: Their handle or Slack id.}
              name: {type: string}
              zone: {type: [string, 'null']}
              away: {type: boolean, description: Whether they are away now.}
              listed: {type: boolean, description: Whether they are in `people`.}
              operator: {type: boolean}
              deactivated: {type: boolean}
              channels: {$ref: '#/components/schemas/Strings'}
              email: {type: [string, 'null'], description: Only for operators.}
        teams:
          type: array
          items:
            type: object
            required: [name, title, members, managers]
            properties:
              name: {type: string}
              title: {type: string}
              members: {$ref: '#/components/schemas/Strings'}
              managers: {$ref: '#/components/schemas/Strings'}
        schedules: {$ref: '#/components/schemas/OwnedEntries'}
        policies: {$ref: '#/components/schemas/OwnedEntries'}
        services: {$ref: '#/components/schemas/OwnedEntries'}
        rooms: {$ref: '#/components/schemas/Strings'}
        channels: {$ref: '#/components/schemas/Strings', description: Those that this peer can use.}
    OwnedEntries:
      type: array
      items:
        type: object
        required: [name, team]
        properties:
          name: {type: string}
          team: {type: [string, 'null']}
          title: {type: string, description: 'The entry''s free-text `name`, or else its own.'}
          policy: {type: string, description: Of a service.}
          person: {type: [string, 'null'], description: Who is on call for a schedule.}
          people: {type: array, items: {type: string}, description: Everyone who is on call. `person` is the first.}
          until: {type: [string, 'null'], format: date-time}
          next: {type: [string, 'null'], description: Who follows them.}
    Shifts:
      type: object
      required: [shifts]
      properties:
        shifts: {type: array, items: {$ref: '#/components/schemas/Shift'}}
    Backups:
      description: Whoever is next in the rotation. Empty unless a policy notifies them.
      type: array
      items: {$ref: '#/components/schemas/Shift'}
    AbsentPeople:
      type: array
      items:
        type: object
        required: [person, start, end]
        properties:
          person: {type: string}
          start: {type: string, format: date-time}
          end: {type: string, format: date-time}
    OverridePreview:
      type: object
      required: [shifts, backup, away, unreachable, names]
      properties:
        shifts: {type: array, items: {$ref: '#/components/schemas/Shift'}}
        backup: {$ref: '#/components/schemas/Backups'}
        away: {$ref: '#/components/schemas/AbsentPeople'}
        unreachable: {$ref: '#/components/schemas/Strings', description: Those who cannot be paged.}
        names: {$ref: '#/components/schemas/Names'}
    Duties:
      type: array
      items:
        type: object
        required: [kind, schedule, policy, step, text, start, end, away, swap]
        properties:
          kind: {enum: [shift, backup, step]}
          schedule: {type: [string, 'null'], description: Null for a step.}
          policy: {type: [string, 'null'], description: Only for a step. Null for Muster's own alerts.}
          step: {type: [integer, 'null'], description: The first that names the person or their team.}
          text: {type: string}
          start: {type: string, format: date-time}
          end: {type: string, format: date-time}
          away: {type: boolean, description: "Whether the person is away for it, or for part of a step."}
          swap: {type: [string, 'null'], description: The id of an open request for cover.}
    PersonsDuties:
      type: object
      required: [person, name, zone, duties, away]
      properties:
        person: {$ref: '#/components/schemas/PersonId'}
        name: {type: string}
        zone: {type: string}
        duties: {$ref: '#/components/schemas/Duties'}
        needs_cover:
          description: The shifts and backup duties that the person leaves to others while away.
          $ref: '#/components/schemas/Duties'
        away:
          type: array
          items:
            type: object
            required: [id, start, end]
            properties:
              id: {type: [string, 'null'], description: Null if it is in the person's entry.}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
    NewAbsence:
      type: object
      required: [start, end]
      properties:
        start: {type: string, description: "An instant, or a date or local time in the person's zone."}
        end: {type: string, description: The same. A date includes that day.}
        ask_for_cover: {type: boolean, default: true, description: Whether colleagues are asked at once.}
    AddedAbsence:
      type: object
      required: [id, start, end, name, zone, duties]
      properties:
        name: {type: string, description: The person's.}
        id: {type: [string, 'null']}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        zone: {type: string}
        duties: {$ref: '#/components/schemas/Duties'}
    ChosenZone:
      type: object
      required: [zone]
      properties:
        zone: {type: string, description: An IANA time zone.}
    Shift:
      type: object
      required: [start, end, person]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        person: {type: [string, 'null']}
        people: {type: array, items: {type: string}, description: Everyone who is on call. `person` is the first.}
        schedule: {type: string, description: Only among a person's shifts.}
    SchedulePreview:
      type: object
      required: [zone, shifts, on_call, on_call_before, names]
      properties:
        zone: {type: string}
        shifts: {type: array, items: {$ref: '#/components/schemas/Shift'}}
        on_call: {$ref: '#/components/schemas/OnCall'}
        backup: {$ref: '#/components/schemas/Backups'}
        unreachable: {$ref: '#/components/schemas/Strings', description: Those who cannot be paged.}
        on_call_before: {oneOf: [{$ref: '#/components/schemas/OnCall'}, {type: 'null'}]}
        names: {$ref: '#/components/schemas/Names'}
    PolicyPreview:
      type: object
      required: [steps, round_seconds, fallback]
      properties:
        steps:
          type: array
          items:
            type: object
            required: [after_seconds, people]
            properties:
              after_seconds: {type: integer}
              people:
                type: array
                items:
                  type: object
                  required: [id, name, by]
                  properties:
                    id: {type: string}
                    name: {type: string}
                    by: {$ref: '#/components/schemas/Strings'}
        round_seconds: {type: integer}
        fallback:
          type: [string, 'null']
          description: Who is paged after the policy. By default it is `Operators`.
    Service:
      type: object
      required: [name, policy, url, may_test, latest_delivery, test]
      properties:
        name: {type: string}
        policy: {type: string}
        trial: {type: boolean}
        url: {type: string, description: Where monitors reach Muster.}
        sites:
          description: The sites that have an address. A monitor should send to each of them.
          type: array
          items:
            type: object
            required: [name, url]
            properties:
              name: {type: string}
              url: {type: string}
        title: {type: [string, 'null'], description: The entry's free-text `name`.}
        may_test: {type: boolean}
        latest_delivery:
          description: With one of its tokens. It is updated once a minute, or when the outcome changes.
          type: [object, 'null']
          required: [at, token, error]
          properties:
            at: {type: string, format: date-time}
            token: {type: string}
            error: {type: [string, 'null']}
        test: {oneOf: [{$ref: '#/components/schemas/TestAlert'}, {type: 'null'}]}
        unreadable:
          description: The latest body that could not be read, without secrets. Only with `may_test`.
          type: object
          required: [at, error, body]
          properties:
            at: {type: string, format: date-time}
            error: {type: string}
            body: {type: string}
        unmatched:
          description: >-
            The latest five resolutions that ended nothing, each with the alert of its sender that
            resembles it most and still fires. Only with `may_test`.
          type: array
          items:
            type: object
            required: [at, token, key, title, firing]
            properties:
              at: {type: string, format: date-time}
              token: {type: string}
              key: {type: string}
              title: {type: string}
              firing:
                type: object
                required: [id, key, title]
                properties:
                  id: {type: string}
                  key: {type: string, description: Empty for an alert from release 0.5.0 or earlier.}
                  title: {type: string}
    TriedMapping:
      type: object
      required: [status, title, key, severity, labels, recognized, mapping]
      properties:
        status: {enum: [firing, resolved, ignore]}
        title: {type: string}
        key: {type: string}
        severity: {type: string}
        labels: {type: object, additionalProperties: {type: string}}
        recognized: {type: boolean, description: Whether the mapping's `when` matches.}
        mapping: {type: object, additionalProperties: true}
    Monitors:
      type: object
      required: [monitors]
      properties:
        monitors:
          type: array
          items:
            type: object
            required: [name, title, hint, path, snippet, routing_key]
            properties:
              name: {type: string}
              title: {type: string}
              hint: {type: string}
              path: {type: string}
              snippet: {type: string, description: 'With placeholders such as `${url}` and `${token}`.'}
              routing_key: {type: boolean, description: Its token needs 32 characters.}
    Mailbox:
      type: object
      required: [configured, read_at, error]
      properties:
        configured: {type: boolean}
        read_at: {type: [string, 'null'], format: date-time}
        error: {type: [string, 'null']}
    Rehearsal:
      type: object
      required: [passed, summary, findings, grid, notes]
      properties:
        passed: {type: boolean, description: False if someone would not be woken.}
        summary: {type: string}
        findings:
          type: array
          items:
            type: object
            required: [number, kind, level, text, services, failed, scenario]
            properties:
              number: {type: integer}
              kind: {enum: [nobody, missed, late, muted, gap, away, alone]}
              level: {enum: [failure, warning]}
              text: {type: string}
              services: {type: array, items: {type: string}}
              failed: {type: array, items: {type: string}, description: The sites and providers that were lost.}
              scenario: {type: string}
        grid:
          type: object
          required: [columns, rows]
          properties:
            columns: {type: array, items: {type: string}}
            rows:
              type: array
              items:
                type: object
                required: [service, cells]
                properties:
                  service: {type: string}
                  cells:
                    type: array
                    items:
                      type: object
                      required: [level, text, note]
                      properties:
                        level: {enum: [ok, warning, failure]}
                        text: {type: string, description: 'The longest time to the first ring, or "nobody".'}
                        note: {type: string}
        notes: {type: array, items: {type: string}}
    Selftest:
      type: object
      required: [plan, run]
      properties:
        plan: {type: array, items: {type: string}, description: What a run creates and changes.}
        run:
          type: [object, 'null']
          required: [id, peer, started_at, state, prompt, steps]
          properties:
            id: {type: string}
            peer: {type: string, description: The peer that drives it.}
            started_at: {type: string, format: date-time}
            state: {enum: [running, passed, failed, stopped]}
            prompt: {type: [string, 'null'], description: What the person should do now.}
            steps:
              type: array
              items:
                type: object
                required: [section, name, state, reason, remedy]
                properties:
                  section: {type: string}
                  name: {type: string}
                  state: {enum: [pending, passed, skipped, failed]}
                  reason: {type: [string, 'null']}
                  remedy: {type: [string, 'null']}
    MailboxTest:
      type: object
      required: [error]
      properties:
        error: {type: [string, 'null']}
    TestAlert:
      type: object
      required: [alert]
      properties:
        alert: {type: string, description: Its id.}
        at: {type: string, format: date-time}
    Invitation:
      type: object
      required: [url]
      properties:
        url: {type: [string, 'null'], description: Null if it was sent by e-mail.}
    Schedules:
      type: object
      required: [schedules]
      properties:
        schedules:
          type: array
          items: {type: object, required: [name], properties: {name: {type: string}}}
    OnCall:
      type: object
      required: [person, until]
      properties:
        person: {type: [string, 'null']}
        people: {type: array, items: {type: string}, description: Everyone who is on call. `person` is the first.}
        until:
          description: Null if nothing changes within 70 days.
          type: [string, 'null']
          format: date-time
    Schedule:
      type: object
      required: [name, zone, on_call, shifts, overrides, people, names, may_override]
      properties:
        name: {type: string}
        zone: {type: string}
        on_call: {$ref: '#/components/schemas/OnCall'}
        shifts: {type: array, items: {$ref: '#/components/schemas/Shift'}}
        backup: {$ref: '#/components/schemas/Backups'}
        away: {$ref: '#/components/schemas/AbsentPeople'}
        overrides:
          type: array
          items:
            type: object
            required: [id, person, start, end, replaces, by]
            properties:
              id: {type: [string, 'null'], description: Null if it is part of the applied file.}
              person: {type: [string, 'null']}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              replaces: {type: [string, 'null']}
              adds: {type: boolean}
              by: {type: [string, 'null']}
        swaps:
          type: array
          items:
            type: object
            required: [id, person, start, end, taken_by]
            properties:
              id: {type: string}
              person: {type: string}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
              away: {type: boolean, description: It belongs to the absence with that id.}
              taken_by: {type: [string, 'null']}
              duties:
                description: The first 10 that a colleague would take, within 100 days.
                type: array
                items:
                  type: object
                  required: [kind, start, end]
                  properties:
                    kind: {enum: [shift, backup]}
                    start: {type: string, format: date-time}
                    end: {type: string, format: date-time}
        people: {type: array, items: {type: string}}
        names: {$ref: '#/components/schemas/Names'}
        may_override: {type: boolean}
    NewOverride:
      type: object
      required: [person, end]
      properties:
        person: {type: [string, 'null'], description: Null for nobody.}
        start: {type: string, description: The default is now. It is never in the past.}
        end: {type: string}
        replaces: {type: string, description: It applies only while this person would be on call.}
        adds: {type: boolean, description: The person joins those who are on call.}
    NewSwap:
      type: object
      required: [end]
      properties:
        start: {type: string, description: The default is now.}
        end: {type: string, description: At most 90 days later.}
    Id:
      type: object
      required: [id]
      properties:
        id: {type: string}
    Policies:
      type: object
      required: [policies, names]
      properties:
        policies:
          type: array
          items:
            type: object
            required: [name, steps, repeat, ack_timeout]
            properties:
              name: {type: string}
              steps:
                type: array
                items:
                  type: object
                  required: [people, schedules, wait]
                  properties:
                    people:
                      description: User ids, and `@pagerduty/` with the name of a service.
                      type: array
                      items: {type: string}
                    schedules: {type: array, items: {type: string}}
                    next: {type: array, items: {type: string}, description: Schedules whose next person it notifies.}
                    take_turns: {type: boolean}
                    wait: {type: string}
              repeat: {type: integer}
              ack_timeout: {type: [string, 'null']}
              delay: {type: string}
        names: {$ref: '#/components/schemas/Names'}
    PublicStatus:
      description: The last four are for a maintenance.
      enum: [investigating, identified, monitoring, resolved, postmortem, scheduled, in_progress,
             verifying, completed]
    ComponentState:
      enum: [operational, under_maintenance, degraded_performance, partial_outage, major_outage]
    Publication:
      description: Texts are plain. What is absent stays as it is.
      type: object
      required: [body]
      properties:
        title: {type: string, maxLength: 150, description: A first update needs it.}
        status: {$ref: '#/components/schemas/PublicStatus'}
        body: {type: string, minLength: 1, maxLength: 3000}
        components:
          description: States by component. A maintenance can also give a list of components.
          type: [object, array]
          additionalProperties: {$ref: '#/components/schemas/ComponentState'}
          items: {type: string}
        scheduled_for: {type: string, format: date-time}
        scheduled_until: {type: string, format: date-time}
        at: {type: string, format: date-time, description: A past time to show for the update.}
        source: {type: string, description: The id of the internal incident. It stays private.}
        preview: {type: boolean, description: Publishes nothing.}
    PublicIncident:
      type: object
      required: [id, url, title, status, components, updates]
      properties:
        id: {type: string}
        url: {type: string}
        title: {type: string}
        status: {$ref: '#/components/schemas/PublicStatus'}
        components:
          type: object
          additionalProperties: {$ref: '#/components/schemas/ComponentState'}
        scheduled_for: {type: [string, 'null'], format: date-time}
        scheduled_until: {type: [string, 'null'], format: date-time}
        source: {type: [string, 'null'], description: Null also if the caller may not see it.}
        source_resolved: {type: boolean}
        stale: {type: boolean}
        may_publish: {type: boolean}
        updates:
          description: The newest first.
          type: array
          items:
            type: object
            required: [id, status, body, at, by]
            properties:
              id: {type: string}
              status: {$ref: '#/components/schemas/PublicStatus'}
              body: {type: string}
              at: {type: string, format: date-time}
              by: {$ref: '#/components/schemas/Person'}
    PublicIncidentResult:
      type: object
      required: [incident]
      properties:
        incident:
          description: Null if all its updates are withdrawn.
          oneOf: [{$ref: '#/components/schemas/PublicIncident'}, {type: 'null'}]
    PublicIncidents:
      type: object
      required: [incidents, may_publish]
      properties:
        incidents: {type: array, items: {$ref: '#/components/schemas/PublicIncident'}}
        may_publish: {type: boolean}
    StatusOverview:
      type: object
      required: [page]
      properties:
        page:
          description: Null if no status page is declared.
          type: [object, 'null']
          required: [title, url, indicator, description, components]
          properties:
            title: {type: string}
            url: {type: string}
            indicator: {enum: [none, maintenance, minor, major, critical]}
            description: {type: string}
            served_here: {type: boolean, description: Whether this peer has `status.listen`.}
            components:
              type: array
              items:
                type: object
                required: [id, name, status]
                properties:
                  id: {type: string}
                  name: {type: string}
                  status: {$ref: '#/components/schemas/ComponentState'}
            stale:
              description: The addresses of the open incidents that lack a recent update.
              type: array
              items: {type: string}
            copy:
              type: [object, 'null']
              properties:
                verified_at: {type: [string, 'null'], format: date-time}
                error: {type: [string, 'null']}
    StatusFiles:
      type: object
      required: [files, next]
      properties:
        files:
          type: array
          items:
            type: object
            required: [path, content]
            properties:
              path: {type: string}
              content: {type: string}
        next: {type: [string, 'null']}
    WindowPreview:
      type: object
      required: [scope, firing]
      properties:
        scope: {type: string}
        firing: {type: integer, description: Private alerts count only for operators.}
    NewMaintenanceWindow:
      description: >-
        It needs `match`, `services` or both, and either `duration` or `end`. It lasts at most
        seven days.
      type: object
      properties:
        services: {type: array, minItems: 1, maxItems: 200, items: {type: string}}
        match:
          description: A pattern or a list of alternatives for each label. Empty for all alerts.
          type: object
          additionalProperties: {type: [string, array], items: {type: string}}
        start: {type: string, format: date-time, description: The default is now.}
        duration: {type: string, examples: [2h]}
        end: {type: string, format: date-time}
        comment: {type: string, maxLength: 500}
    MaintenanceWindow:
      type: object
      required: [id, start, end, active, match, scope, comment, by]
      properties:
        id: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        active: {type: boolean}
        match: {type: object, additionalProperties: {type: array, items: {type: string}}}
        services: {type: array, items: {type: string}, description: Empty for any.}
        scope: {type: string, description: '`match` and `services` in words.'}
        comment: {type: string}
        by: {$ref: '#/components/schemas/Person'}
    MaintenanceWindows:
      type: object
      required: [windows, may_change]
      properties:
        windows: {type: array, items: {$ref: '#/components/schemas/MaintenanceWindow'}}
        may_change: {type: boolean}
    Heartbeats:
      type: object
      required: [heartbeats]
      properties:
        heartbeats:
          type: array
          items:
            type: object
            required: [name, state, every, grace, last_at, due_at]
            properties:
              name: {type: string}
              state: {enum: [new, ok, missing]}
              service: {type: [string, 'null']}
              every: {type: string}
              grace: {type: string}
              last_at: {type: [string, 'null'], format: date-time}
              due_at: {type: string, format: date-time, description: When it counts as missing.}
    Beat:
      type: object
      required: [heartbeat, counted]
      properties:
        heartbeat: {type: string}
        counted: {type: boolean}
        wait: {type: object, additionalProperties: true, description: Present if the request had `wait`.}
    OnCallWarnings:
      type: object
      required: [warnings]
      properties:
        warnings:
          type: array
          items:
            type: object
            required: [code, message, remedy, urgent]
            properties:
              code: {type: string}
              message: {type: string}
              remedy: {type: string}
              about: {type: string, description: The shared key or the person that it concerns.}
              urgent: {type: boolean}
              self_alert:
                type: string
                enum: [for_each_peer, after_a_day, by_paging, never]
                description: When it raises an alert about Muster. Absent if it does once it lasts.
    Contact:
      description: >-
        One channel with its address, `after`, and `urgent_only` if that is not the default. In a
        test's result, also `error`, and `awaits_report` if the provider will report the delivery.
      type: object
      additionalProperties: {type: [string, integer, boolean, 'null']}
    ContactStatus:
      description: >-
        What is known of the contact's messages, or null before the first. A message that is only
        accepted does not replace a report.
      type: [object, 'null']
      required: [state, sent_at, error]
      properties:
        state: {enum: [accepted, delivered, unanswered, failed]}
        sent_at: {type: string, description: The time of the message that showed it.}
        error: {type: [string, 'null']}
    NewContacts:
      type: object
      required: [contacts]
      properties:
        contacts: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Contact'}}
    Contacts:
      type: object
      required: [person, contacts, channels]
      properties:
        person: {type: string}
        contacts: {type: array, items: {$ref: '#/components/schemas/Contact'}}
        statuses:
          description: One for each contact.
          type: array
          items: {$ref: '#/components/schemas/ContactStatus'}
        channels: {type: array, items: {type: string}, description: Those that this peer can use.}
        ntfy_server: {type: [string, 'null']}
        urgent_only_by_default: {type: array, items: {type: string}}
    TestResults:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/Contact'}}
        sent_at: {type: string, description: A report about this test has the same time.}
    CalendarAddress:
      type: object
      required: [url]
      properties:
        url: {type: [string, 'null']}
    Alerts:
      type: object
      required: [alerts, next]
      properties:
        total: {type: integer, description: Only with `mine`.}
        alerts: {type: array, items: {$ref: '#/components/schemas/Alert'}}
        next: {type: [string, 'null']}
    Alert:
      type: object
      required: [id, title, state, attention, attention_by, attention_until, incident, severity,
                 service, silence, urgent, paged, started_at, reported_at, resolved_at,
                 distinct_title]
      properties:
        id: {type: string}
        title: {type: string}
        kind: {type: string, description: The title without the place.}
        summary: {type: [string, 'null'], description: One line from its monitor.}
        group:
          description: Equal for the alerts of a group that page the same policies as urgently.
          type: string
        page: {type: [string, 'null'], description: Equal for alerts that share their latest page.}
        distinct_title:
          description: The title, with the labels that tell it from other firing alerts of that title.
          type: string
        page_title:
          description: The title of its waiting page. Only for one alert, and with `mine=pages`.
          type: [string, 'null']
        token: {type: [string, 'null'], description: The sender's name.}
        state:
          description: '`resolved` by its sender, or `closed` by a person or after a silence.'
          enum: [firing, resolved, closed]
        attention:
          description: Null unless it fires and is meant to page.
          enum: [escalating, acknowledged, muted, unattended, null]
        attention_by: {oneOf: [{$ref: '#/components/schemas/Person'}, {type: 'null'}]}
        attention_until:
          description: When it pages again, if it is not escalating.
          type: [string, 'null']
          format: date-time
        silence:
          description: Why a firing alert rings nobody. Null while it is escalating or unattended.
          type: [object, 'null']
          required: [reason, by, until]
          properties:
            reason:
              enum: [acknowledged, snoozed, closed, maintenance, delay, hours, not_urgent,
                     configured, sender, stale, next_report]
            by:
              description: A person, a sender, or an entry of the configuration such as `services/shop`.
              $ref: '#/components/schemas/Person'
            until:
              description: Null if an event ends it, and not a time.
              type: [string, 'null']
              format: date-time
        incident: {type: [string, 'null']}
        service: {type: [string, 'null']}
        urgent: {type: boolean}
        paged:
          description: The people whom its unanswered pages have gone to.
          type: array
          items: {$ref: '#/components/schemas/Person'}
        undelivered:
          description: Those for whom a message of these pages has failed, and none was accepted.
          type: array
          items: {$ref: '#/components/schemas/Person'}
        would_page:
          description: Only if its service is on trial. The steps that would have run without an answer.
          type: array
          items:
            type: object
            required: [at, people]
            properties:
              at: {type: string, format: date-time}
              people: {type: array, items: {$ref: '#/components/schemas/Person'}}
        teams:
          description: Those that own its service, or a policy or a schedule that it pages.
          type: array
          items: {type: string}
        next:
          description: Whom the next step pages. It is not in lists.
          type: [object, 'null']
          required: [at, people]
          properties:
            at: {type: string, format: date-time}
            people: {type: array, items: {$ref: '#/components/schemas/Person'}}
        severity: {type: [string, 'null'], description: Its name.}
        started_at: {type: string, format: date-time}
        reported_at: {type: string, format: date-time}
        resolved_at: {type: [string, 'null'], format: date-time}
        source: {type: string, description: This and the following are not in lists.}
        labels: {type: object, additionalProperties: {type: string}}
        annotations: {type: object, additionalProperties: {type: string}}
        links:
          type: array
          items:
            type: object
            required: [label, url]
            properties:
              label: {type: string}
              url: {type: string, description: As it was sent. It may have any scheme.}
    AlertGroup:
      description: The webhook body of Alertmanager or Grafana.
      type: object
      required: [groupKey, alerts]
      properties:
        groupKey: {type: string}
        alerts: {type: array, items: {type: object, additionalProperties: true}}
    GenericAlert:
      type: object
      properties:
        title: {type: string, description: 'Required, except to resolve by `key`.'}
        key: {type: string, description: By default the title and the labels identify the alert.}
        status: {type: string, description: '`firing` by default, `resolved`, or a word such as `up`.'}
        severity: {type: string}
        description: {type: string}
        url: {type: string}
        runbook_url: {type: string}
        labels: {type: object, additionalProperties: {type: [string, number, boolean]}}
    SourceBody:
      description: What the named source sends.
      type: object
      additionalProperties: true
    AlertTest:
      allOf: [{$ref: '#/components/schemas/AlertGroup'}]
      type: object
      properties:
        try:
          description: An `alerts` section to use instead of the stored one.
          type: object
          additionalProperties: true
    AlertResult:
      type: object
      required: [action, incident]
      properties:
        action: {type: string}
        incident: {type: [string, 'null']}
        service: {type: string, description: Present if it has the alerts without an incident.}
        key: {type: string, description: The alert's key. Absent for Alertmanager and Grafana.}
        alert: {type: string, description: The alert's id. Present with `service` and `key`.}
        wait: {type: object, additionalProperties: true, description: Present if the request had `wait`.}
    AlertPlan:
      type: object
      required: [action, incident, alerts]
      properties:
        action: {type: string}
        incident: {type: [string, 'null']}
        service: {type: string}
        alert: {type: string}
        alerts:
          type: array
          items:
            type: object
            required: [name, status, labels, rule, ignore, severity, lead, roles, playbook,
                       private, workspace]
            properties:
              name: {type: string}
              status: {enum: [firing, resolved]}
              labels: {type: object, additionalProperties: {type: string}}
              rule: {type: [integer, 'null'], description: The index of the rule that matches.}
              ignore: {type: boolean}
              severity: {type: [string, 'null'], description: Its label.}
              lead: {type: [string, 'null']}
              roles: {type: object, additionalProperties: {type: string}}
              playbook: {type: [string, 'null'], description: Those of the rule and the severity}
              page: {type: [string, 'null'], description: The policies that would reach someone now}
              service: {type: [string, 'null']}
              urgent: {type: boolean}
              problems: {type: array, items: {type: string}, description: Why it would wake nobody}
              private: {type: boolean}
              workspace: {type: string}
    Section:
      type: object
      required: [value, conflicts, version]
      properties:
        value: {type: object, additionalProperties: true, description: Empty if nothing is stored.}
        conflicts:
          description: Values that were set concurrently, and are not in effect.
          type: array
          items:
            type: object
            required: [key, value, set_by]
            properties:
              key: {type: string}
              value: {}
              set_by: {type: string}
        version: {type: string}
    Applied:
      type: object
      required: [dry_run, changes, kept, warnings]
      properties:
        dry_run: {type: boolean}
        changes:
          type: array
          items:
            type: object
            required: [key, path, action, differences]
            properties:
              key: {type: string}
              path: {type: string}
              action: {enum: [create, update, delete]}
              renamed_from: {type: string}
              differences:
                type: array
                items:
                  type: object
                  required: [path, before, after]
                  properties: {path: {type: string}, before: {}, after: {}}
        kept:
          description: The stored entries that `prune` would delete.
          type: array
          items: {type: string}
        warnings: {type: array, items: {type: string}}
        effects:
          description: The first 50, with the worst first.
          type: array
          items: {$ref: '#/components/schemas/Effect'}
        more_effects: {type: integer}
        restated:
          description: How many unchanged entries were stored, because a peer is out of reach.
          type: integer
        shared_with:
          description: Those warnings that are about a manager's change to what other teams use.
          type: array
          items: {type: string}
        on_call_changes:
          description: >-
            Those warnings that are about who is on call now. Each has the entry of `edits` that
            keeps the running turn, if there is one.
          type: array
          items: {type: string}
        unpageable:
          description: Whom the change leaves on call without a usable contact. Empty for a session.
          type: array
          items: {type: string}
        overwrites:
          description: Those warnings that are about replacing an edit made in the console.
          type: array
          items: {type: string}
        wait: {type: object, additionalProperties: true}
    Effect:
      description: What a change would do to some of the stored alerts.
      type: object
      required: [kind, silences, count, urgent, service, example, before, after, message]
      properties:
        kind: {enum: [silenced, quieted, held, published, rerouted, delayed, dropped, woken]}
        silences: {type: boolean, description: Whether `strict` refuses it.}
        count: {type: integer}
        urgent: {type: boolean, description: Before the change.}
        service: {type: [string, 'null']}
        example: {type: [string, 'null'], description: The title of an alert that is not private.}
        before: {type: array, items: {type: string}, description: Policies and schedules.}
        after: {type: array, items: {type: string}}
        message: {type: string}
    Providers:
      type: object
      required: [peer, providers]
      properties:
        peer: {type: string}
        providers: {type: array, items: {$ref: '#/components/schemas/Provider'}}
    Provider:
      description: The settings in this peer's `file` take precedence over the cluster's.
      type: object
      required: [name, channels, cluster, file]
      properties:
        name: {type: string}
        channels: {type: array, items: {type: string}}
        cluster: {$ref: '#/components/schemas/ProviderSettings'}
        file: {$ref: '#/components/schemas/ProviderSettings'}
        wait: {type: object, additionalProperties: true}
    ProviderSettings:
      type: [object, 'null']
      required: [settings, secrets]
      properties:
        settings: {type: object, additionalProperties: true}
        secrets: {type: array, items: {type: string}, description: The keys that have a secret.}
        set_by: {type: string}
    ProviderChange:
      description: >-
        Keys of the provider's section in `config.json`. A secret is given as its value, under its
        key without `_file`. Null removes a key, and the other keys stay.
      type: object
      additionalProperties: true
    TestAddress:
      type: object
      required: [to]
      properties:
        to: {type: string, description: As in a person's contact.}
    TokenRole: {enum: [reader, responder, scribe, planner, alerts, operator]}
    Tokens:
      type: object
      required: [admins]
      properties:
        admins:
          type: array
          items:
            type: object
            required: [name, role, state, granted_by]
            properties:
              name: {type: string}
              role: {$ref: '#/components/schemas/TokenRole'}
              state: {enum: [granted, revoked, void]}
              granted_by: {type: string}
              service: {type: string}
    NewToken:
      type: object
      required: [name, role]
      properties:
        name: {type: string, maxLength: 64}
        role: {$ref: '#/components/schemas/TokenRole'}
        service: {type: string, description: It owns the token's alerts. Only for `alerts`.}
        continues:
          description: A token or `key:SERVICE`, whose firing alerts it takes over. Only for `alerts`.
          type: string
        routing_key:
          description: Creates a key of 32 characters for PagerDuty's senders. Only for `alerts`.
          type: boolean
    GrantedToken:
      allOf: [{$ref: '#/components/schemas/NewToken'}]
      type: object
      required: [token, wait]
      properties:
        token: {type: string}
        warning: {type: string}
        wait: {type: object, additionalProperties: true}
    TokenName:
      type: object
      required: [name]
      properties:
        name: {type: string}
    RevokedToken:
      type: object
      required: [name, was, gave, wait]
      properties:
        name: {type: string}
        was: {enum: [granted, revoked]}
        gave:
          description: The tokens that this one has granted. They stay valid.
          type: array
          items: {type: string}
        wait: {type: object, additionalProperties: true}
    SignInMethods:
      type: object
      required: [oidc, email, sms, push]
      properties:
        oidc: {type: [string, 'null'], description: The address that starts single sign-on.}
        email: {type: boolean}
        sms: {type: boolean}
        push: {type: boolean}
        slack: {type: boolean, description: 'False without Slack, and otherwise absent.'}
    LinkRequest:
      type: object
      required: [address]
      properties:
        address:
          description: An e-mail address, a phone number, an ntfy topic or a Pushover key.
          type: string
    LinkRequested:
      type: object
      required: [minutes]
      properties:
        minutes: {type: integer, description: How long a link works.}
    NewSignInLink:
      type: object
      required: [user]
      properties:
        user: {type: string, description: 'A Slack id, an e-mail address, or a part of a name.'}
    SignInLink:
      type: object
      required: [url, user, expires_at]
      properties:
        url: {type: string}
        user:
          allOf: [{$ref: '#/components/schemas/Person'}]
          type: object
          required: [guest]
          properties:
            guest: {type: boolean}
        expires_at: {type: string, format: date-time}
    SignIn:
      description: Exactly one of `token` and `link`.
      type: object
      properties:
        token: {type: string}
        link: {type: string}
        automatic:
          description: Nobody has pressed anything. An operator's link then gets 409, and stays valid.
          type: boolean
    Session:
      type: object
      required: [user, peer, slack]
      properties:
        user: {$ref: '#/components/schemas/User'}
        from_page:
          type: boolean
          description: The session began with a page, and cannot use contacts or manage a team.
        peer: {$ref: '#/components/schemas/Peer'}
        slack:
          type: object
          required: [unreachable, waiting]
          properties:
            enabled: {type: boolean}
            unreachable: {type: boolean, description: Whether this peer gets no answer from Slack.}
            waiting:
              description: What waits meanwhile, such as `channels`, `board`, `notices` or `persona`.
              type: array
              items: {type: string}
    User:
      type: object
      required: [id, name, role, guest]
      properties:
        id: {$ref: '#/components/schemas/PersonId'}
        name: {type: string}
        role: {enum: [reader, responder, scribe, operator]}
        guest: {type: boolean}
    Peer:
      type: object
      required: [name, peers, reachable, read_only]
      properties:
        name: {type: string}
        peers: {type: integer}
        reachable:
          description: Includes this peer.
          type: integer
        read_only: {type: boolean}
    SignIns:
      type: object
      required: [sign_ins, next]
      properties:
        sign_ins: {type: array, items: {$ref: '#/components/schemas/SignedIn'}}
        invitations:
          description: Those that have not been used yet.
          type: array
          items:
            type: object
            required: [subject, user, expires_at]
            properties:
              subject: {type: string}
              user: {$ref: '#/components/schemas/User'}
              expires_at: {type: string, format: date-time}
        next: {type: [string, 'null']}
    SignedIn:
      type: object
      required: [subject, user, sessions, signed_in_at, expires_at]
      properties:
        subject: {type: string}
        user: {$ref: '#/components/schemas/User'}
        sessions: {type: integer}
        signed_in_at: {type: string, format: date-time}
        expires_at: {type: string, format: date-time}
    Revocation:
      type: object
      required: [subject, ended, wait]
      properties:
        subject: {type: string}
        ended: {type: integer}
        wait: {type: object, additionalProperties: true}
    Cluster:
      type: object
      required: [status, findings]
      properties:
        status:
          description: The response of GET /status.
          type: object
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}}
        peers:
          description: This peer is the first.
          type: array
          items: {$ref: '#/components/schemas/PeerHealth'}
        peer_findings:
          description: The results of all peers' background checks. Each finding appears once.
          type: array
          items: {$ref: '#/components/schemas/Finding'}
    PeerHealth:
      type: object
      required: [name, report, sole_duties]
      properties:
        name: {type: string}
        report:
          description: It is old while the peer is out of reach.
          enum: [current, old, unknown]
        report_age_seconds:
          description: A peer sends a new report only when something has changed.
          type: integer
        software: {type: string}
        disk_free_bytes: {type: integer}
        retention_days: {type: integer}
        round_trip_us: {type: integer}
        sole_duties:
          description: The peer's work that no other reachable peer is known to do.
          type: array
          items: {type: string}
    Health:
      type: object
      required: [findings]
      properties:
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}}
    Finding:
      type: object
      required: [name, what, todo, wrong]
      properties:
        name: {type: string}
        what: {type: string}
        todo: {type: string}
        wrong: {type: boolean}
        id:
          description: Equal for findings that differ only in their figures.
          type: string
        peers:
          description: In `peer_findings`, the peers that have it. The text is that of the first.
          type: array
          items:
            type: object
            required: [name, old]
            properties:
              name: {type: string}
              old: {type: boolean}
              age_seconds: {type: integer}
    Models:
      type: object
      required: [models]
      properties:
        models: {type: array, items: {$ref: '#/components/schemas/Model'}}
    Model:
      type: object
      required: [name, state, partial, built_in]
      properties:
        name: {type: string}
        state: {enum: [live, back_filling, catching_up, invalid]}
        partial: {type: boolean}
        built_in: {type: boolean}
        progress: {type: object, additionalProperties: true}
        error: {type: string}
        definition: {type: object, additionalProperties: true}
        set_by: {type: string}
        set_at: {type: integer}
    ModelResult:
      allOf: [{$ref: '#/components/schemas/Model'}]
      type: object
      required: [columns, rows, truncated]
      properties:
        columns: {type: array, items: {type: string}}
        rows: {type: array, items: {type: object, additionalProperties: true}}
        truncated: {type: boolean}
    Personas:
      type: object
      required: [users, next]
      properties:
        users: {type: array, items: {$ref: '#/components/schemas/PersonaUser'}}
        next:
          description: Empty on the last page.
          type: string
    PersonaUser:
      type: object
      required: [team, user, name, state, emoji, queue, error, pairs]
      properties:
        team: {type: string}
        user: {type: string}
        name: {type: string}
        state: {type: string}
        emoji: {type: string}
        queue: {type: string}
        error: {type: string}
        pairs: {type: object, additionalProperties: true}
    Webhooks:
      type: object
      required: [webhooks]
      properties:
        webhooks: {type: array, items: {$ref: '#/components/schemas/Webhook'}}
    Webhook:
      type: object
      required: [name, host, events, waiting, last_success_at, last_failure, given_up]
      properties:
        name: {type: string}
        host: {type: string}
        events: {type: array, items: {type: string}}
        waiting: {type: integer}
        last_success_at: {type: [string, 'null'], format: date-time}
        last_failure: {type: [object, 'null']}
        given_up: {type: integer}
