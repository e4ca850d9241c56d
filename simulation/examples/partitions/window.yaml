maintenance:
  upgrade:
    services: [db]
    hours: {zone: UTC, from: "02:00", to: "04:00"}
