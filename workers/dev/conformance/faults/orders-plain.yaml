title: Orders that are published and forgotten
parts:
  users: { is: clients, rate: 20/s, writes: 100%, timeout: 5s, calls: lb }
  lb: { is: balancer, like: haproxy, healthCheck: http, timeout: 50s, connectTimeout: 5s, calls: web }
  web: { is: service, count: 2, workers: unlimited, work: 20ms, distribution: constant, publishes: bus/orders }
  bus: { is: rabbitmq, confirms: false, prefetch: 4, networkRecoveryInterval: 2s }
  billing:
    is: service
    workers: unlimited
    work: 30ms
    distribution: constant
    pool: 10
    poolMin: 1
    consumes: bus/orders
    calls: db
  db: { is: database, connections: 100, work: 10ms, distribution: constant }
links: { latency: 100us }
overdueAfter: 1500ms
until: 24s
