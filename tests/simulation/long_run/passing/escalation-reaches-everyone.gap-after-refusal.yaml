# Step 1 is refused and step 2 is empty, so the fallback follows at once. Then Dee's shift begins.
length: 50m
setup:
  people:
    dee: {contacts: [{ntfy: dee}]}
    fay: {contacts: [{webhook: true}]}
    jo: {contacts: [{ntfy: jo}], operator: true}
  policies: {web: {steps: [{notify: [{person: fay}]}, {notify: [{schedule: late}]}]}}
  schedules: {late: {layers: [{start: "2026-03-02T00:15", period: "1 week", participants: [dee]}]}}
  services: {shop: {policy: web}}
senders: {mon: {format: generic, service: shop}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: refuse-address, who: fay, what: webhook, for: 1d}
  - {at: 2m, do: break, what: Disk}
