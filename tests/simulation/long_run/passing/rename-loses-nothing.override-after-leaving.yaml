# Someone who is deactivated in a schedule tries to take it over.
length: 12h49m
setup:
  people: {bob: {}}
  schedules: {secondary: {deactivated: {bob: "2026-03-02T06:00:00Z"}, layers: []}}
senders: {}
problems: {}
events:
  - {at: 12h47m19s, do: override, who: "bob", what: "secondary", for: 3d14h11m27s}
