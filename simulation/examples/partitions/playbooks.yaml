playbooks:
  major:
    match: {severity: SEV1, type: data}
    tasks: [{text: Check the backups, on_call: true}]
  checkout:
    match: {service: checkout, severity: SEV1, type: {not: data}}
    page: checkout
    tasks: [Check the payments]
