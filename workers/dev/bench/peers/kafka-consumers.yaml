title: Orders through Kafka
parts:
  users: { is: clients, rate: 30/s, writes: 100%, timeout: 2s, calls: lb }
  lb: { is: balancer, like: nginx, calls: orders }
  orders:
    is: service
    count: 2
    workers: 8
    timeout: 500ms
    steps: [{ work: 5ms }, { call: db, write: true }, { publish: bus/orders }]
  db: { is: database, connections: 30, work: 4ms }
  bus: { is: kafka, brokers: 3, partitions: 12 }
  billing:
    is: service
    count: 3
    workers: 4
    consumes: bus/orders
    timeout: 1s
    retries: 2
    steps: [{ work: 2ms }, psp, { publish: bus/paid }]
  psp: { is: service, workers: unlimited, idempotent: true, work: { p50: 12ms, p99: 50ms } }
  shipping: { is: service, count: 2, workers: 4, consumes: bus/paid, work: 10ms }
  search: { is: service, count: 2, workers: 4, consumes: bus/orders, work: 6ms }
failures:
  - { crash: bus, every: 60d, for: 30min }
  - { crash: billing, every: 30d, for: 10min }
  - { crash: db, every: 180d, for: 1h }
expect: [reliability >= 99%, delayP99Ms < 200, messagesLost == 0]
until: 60s
