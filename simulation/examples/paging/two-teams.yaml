# Ann is on call for payments, and Bob is her backup. Mei and Raj look after the database. Lee is in
# no policy, and has only texts.
people:
  ann: {contacts: [{ntfy: ann-7f3a}]}
  bob: {contacts: [{ntfy: bob-7f3a}]}
  lee: {contacts: [{sms: "+15005550002"}]}
  mei: {contacts: [{ntfy: mei-7f3a}]}
  raj: {contacts: [{ntfy: raj-7f3a}]}
policies:
  payments:
    steps:
      - {notify: [{person: ann}], wait: 5m}
      - {notify: [{person: bob}], wait: 5m}
  database:
    steps:
      - {notify: [{person: mei}], wait: 5m}
      - {notify: [{person: raj}], wait: 5m}
services:
  payments: {policy: payments}
  db: {policy: database}
