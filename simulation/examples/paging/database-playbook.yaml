# With team.yaml: each SEV1 pages the database team.
playbooks:
  outage: {match: {severity: [SEV1]}, page: database}
