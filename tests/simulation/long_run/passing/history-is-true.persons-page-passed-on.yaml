# A text has only the title, so that still says why someone has paged when the page is passed on.
length: 3h28m
setup:
  people:
    cy: {contacts: [{sms: "+15005550202"}]}
    gus: {}
    hal: {contacts: [{sms: "+15005550107"}]}
  policies: {data: {steps: [{notify: [{person: cy}]}]}}
  services: {search: {policy: data}}
senders: {mon: {format: generic, service: search}}
problems: {Disk: {sender: mon}}
events:
  - {at: 1m, do: page, who: gus, what: search, with: CannotPay, for: 3h}
  - {at: 2m, do: say, who: cy, what: Disk, with: "reassign @hal", via: own}
