length: 47m
setup:
  rooms: {news: {google_chat: "https://rooms.test/google_chat/news"}}
  schedules: {secondary: {layers: []}}
  services: {shop: {policy: secondary, rooms: [news]}}
senders: {monitor5: {format: pagerduty, repeat: 4h, service: shop}}
problems: {Fault139: {labels: {team: billing, env: prod}, sender: monitor5}}
events:
  - {at: 1m, do: break, what: "Fault139", with: "critical"}
  - {at: 2m, do: break, what: "Fault139", with: "error"}
  - {at: 42m41s, do: break, what: "Fault139", with: "critical"}
