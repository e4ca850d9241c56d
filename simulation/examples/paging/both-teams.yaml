# With two-teams.yaml: a playbook also pages the database team for each SEV1.
playbooks:
  outage: {match: {severity: [SEV1]}, page: database}
