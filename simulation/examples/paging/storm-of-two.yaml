# With two-teams.yaml: the second incident within ten minutes is a storm.
alerts:
  storm: {max_incidents: 1}
