title: Food delivery
parts:
  diners:
    is: clients
    rate: 30/s
    keys: 5000
    skew: 1
    timeout: 3s
    calls: { gateway/home: 55%, gateway/search: 30%, gateway/order: 15% }
  couriers: { is: clients, rate: 10/s, writes: 100%, timeout: 2s, calls: ingress }
  gateway: { is: balancer, like: envoy, count: 2, region: [a, b], retries: 1, calls: app }
  ingress: { is: balancer, like: nginx, count: 2, region: [a, b], calls: tracking }
  app:
    is: service
    count: 4
    region: [a, b]
    workers: 4
    timeout: 1s
    endpoints:
      home:
        - work: 4ms
        - auth
        - parallel: [menus, { call: ratings, timeout: 100ms, optional: true }]
        - { call: recommend, timeout: 150ms, optional: true }
      search: [{ work: 3ms }, auth, search]
      order: [{ work: 5ms }, auth, { call: orders, timeout: 2s, write: true }]
  auth:
    is: service
    count: 2
    region: [a, b]
    workers: 4
    timeout: 200ms
    steps: [{ work: 2ms }, { call: sessions, timeout: 30ms, otherwise: accounts }]
  sessions: { is: cache, count: 2, region: [a, b], ttl: 300s }
  accounts: { is: database, count: 2, region: [a, b], connections: 20, work: 4ms, failover: 30s }
  menus:
    is: service
    count: 2
    region: [a, b]
    workers: 4
    timeout: 300ms
    steps: [{ work: 6ms }, { call: redis, timeout: 30ms, otherwise: catalog }]
  redis: { is: cache, count: 2, region: [a, b], ttl: 60s }
  catalog: { is: database, count: 2, region: [a, b], connections: 20, work: 8ms, failover: 30s, readFrom: replicas }
  ratings: { is: service, region: a, workers: 4, work: 5ms }
  recommend: { is: service, count: 2, region: [a, b], workers: 8, work: { p50: 25ms, p99: 120ms } }
  search: { is: service, count: 2, region: [a, b], workers: 4, work: 5ms, timeout: 400ms, retries: 1, calls: index }
  index: { is: service, count: 3, region: [a, b], workers: 4, work: { p50: 15ms, p99: 80ms } }
  orders:
    is: service
    count: 2
    region: [a, b]
    workers: 4
    timeout: 300ms
    steps:
      - work: 8ms
      - pricing
      - { call: payments, timeout: 1500ms }
      - { call: ledger, write: true }
      - publish: mq/placed
  pricing: { is: service, count: 2, region: [a, b], workers: 2, work: 6ms }
  payments: { is: service, count: 2, region: [a, b], workers: 4, work: 4ms, timeout: 600ms, retries: 1, calls: psp }
  psp: { is: service, region: ext, workers: unlimited, idempotent: true, work: { p50: 100ms, p99: 300ms } }
  ledger: { is: database, count: 2, region: [a, b], connections: 20, work: 6ms, failover: 30s }
  mq: { is: rabbitmq, brokers: 3, region: [a, b], default_queue_type: quorum }
  dispatch: { is: service, count: 2, region: [a, b], workers: 4, consumes: mq/placed, work: 30ms, calls: positions }
  notify: { is: service, count: 2, region: [a, b], workers: 4, consumes: mq, work: 40ms }
  tracking: { is: service, count: 2, region: [a, b], workers: 2, work: 3ms, timeout: 200ms, calls: positions }
  positions: { is: database, region: a, connections: 20, work: 2ms }
links: { within: { latency: 250us }, between: { latency: 1ms }, pairs: [{ ends: [payments, psp], latency: 15ms }] }
failures:
  - { crash: ledger, every: 90d, for: 1h }
  - { crash: psp, every: 30d, for: 1h }
  - { crash: a, every: 1y, for: 4h }
  - { rolling-update: app, every: 1d }
expect: [reliability >= 99.5%, delayP99Ms < 500]
until: 60s
