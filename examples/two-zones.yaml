# netsplit availability examples/two-zones.yaml --fixes
title: Bookings in two zones
parts:
  users: { is: clients, rate: 20/s, timeout: 2s, retries: 1, calls: { gateway/search: 90%, gateway/book: 10% } }
  gateway: { is: balancer, count: 2, region: [a, b], calls: api, timeout: 1500ms }
  api:
    is: service
    count: 2
    region: [a, b]
    retries: 1
    endpoints:
      search: [{ work: 5ms }, { call: catalog, timeout: 400ms }]
      book: [{ work: 5ms }, { call: orders, timeout: 1s, write: true }]
  catalog:
    is: service
    count: 2
    region: [a, b]
    steps: [{ work: 10ms }, { call: redis, timeout: 30ms, otherwise: { call: db, timeout: 200ms } }]
  orders:
    is: service
    count: 2
    region: [a, b]
    idempotent: true
    steps: [{ call: payments, timeout: 600ms }, { call: db, write: true, timeout: 200ms }, { publish: queue/booked }]
  redis: { is: cache, count: 2, region: [a, b], ttl: 20s }
  db: { is: database, region: a, work: 5ms }
  payments: { is: service, idempotent: true, workers: unlimited, work: { p50: 80ms, p99: 250ms } }
  queue: { is: rabbitmq, region: b, heartbeat: 5s }
  mailer: { is: service, region: b, consumes: queue/booked, work: 40ms }
# These figures are examples. Take yours from your incidents and your providers' agreements.
failures:
  - { crash: api, every: 30d, for: 10min }
  - { crash: db, every: 90d, for: 1h }
  - { crash: payments, every: 30d, for: 2h }
  - { crash: a, every: 1y, for: 4h }
  - { crash: b, every: 1y, for: 4h }
  - { rolling-update: api, every: 1d }
# A third party: no fix may change it.
accept: [payments]
expect: [availability >= 99.9%]
