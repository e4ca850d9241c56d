# The pause before the second round does not depend on the last step having someone to notify.
length: 3h
setup:
  people: {ann: {contacts: [{ntfy: ann}]}, cy: {contacts: [{ntfy: cy}]}}
  policies: {web: {steps: [{notify: [{person: ann}]}, {notify: [{schedule: secondary}]}]}}
  schedules: {secondary: {layers: []}}
  services: {shop: {policy: web}}
events:
  - {at: 2m, do: page, who: cy, what: shop, with: CannotPay, for: 150m}
