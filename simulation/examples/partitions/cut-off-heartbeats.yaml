heartbeats:
  backup: {every: 1m, service: checkout}
  export: {every: 2m, service: checkout}
