# A call counts two pages, both of which a person has asked for.
length: 4h51m
setup:
  people: {eli: {}, fay: {contacts: [{voice: "+15005550105"}], operator: true}}
  schedules:
    primary: {layers: [{start: "2026-02-26T18:00", period: "12 hours", participants: [fay]}]}
  services: {search: {policy: primary}}
senders: {}
problems: {}
events:
  - {at: 1m, do: page, who: "eli", what: "search", with: "Help101", for: 1h18m49s}
