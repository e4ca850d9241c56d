# Cy closes the alert of a job that stays down. The policy's delay begins again.
length: 14h
setup:
  heartbeats: {nightly-job: {every: 6h, service: search}}
  people: {cy: {}, eli: {contacts: [{webhook: true}]}}
  policies: {data: {steps: [{notify: [{person: eli}]}], delay: 10m}}
  safeguards: {mute_after_resolve: 2m}
  services: {search: {policy: data}}
senders: {job: {format: heartbeat, repeat: 6h}}
problems: {Job: {key: nightly-job, sender: job}}
events:
  - {at: 1m, do: break, what: "Job"}
  - {at: 13h21m27s, do: say, who: "cy", what: "Job", with: "resolve", via: "alert"}
