# Three playbooks to start from. Change them to suit your team, then run:
#
#   muster apply playbooks.yaml
#
# The console offers the same playbooks under Settings > Incidents > Playbooks.

# This section replaces the cluster's fields. If it has some already, add them here first.
fields:
  - name: type
    label: Type
    choices: [outage, degradation, security]

playbooks:
  # Runs at SEV1. A task with a role goes to whoever holds that role. `on_call: true` is whoever is
  # on call for the incident's service.
  major:
    severities: ["1"]
    invite:
      - on_call: true
    update_every: 15 minutes
    tasks:
      - text: Find out who is affected, and post a first update
        role: lead
      - text: Give someone the comms role
        role: lead
      - text: Check the latest changes, and roll back if in doubt
        on_call: true
      - text: Tell support, and update the status page
        role: comms

  # Runs when someone sets the field Type to "security", or an alert has that label.
  security:
    match: {type: security}
    update_every: 1 hour
    tasks:
      - text: Decide who may know, before you share any details
        role: lead
      - text: Save the logs and snapshots before anything is changed
        on_call: true
      - text: Replace the credentials that may be exposed
        on_call: true
      - text: Find out whether customers or authorities must be told
        role: lead

  # Runs when a SEV1 or SEV2 is resolved, so its tasks are follow-ups.
  wrap-up:
    match: {phase: resolved, severity: ["1", "2"]}
    tasks:
      - text: Write the postmortem of incident ${incident}
        role: lead
      - text: Undo the temporary fixes of incident ${incident}
        on_call: true
