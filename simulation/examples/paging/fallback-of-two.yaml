# With two-teams.yaml: Dana is the fallback.
people:
  dana: {contacts: [{ntfy: dana-7f3a}]}
policies:
  managers:
    steps:
      - {notify: [{person: dana}], wait: 10m}
safeguards: {fallback: managers}
