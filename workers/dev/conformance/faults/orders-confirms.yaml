title: Orders with confirms, timeouts and retries
parts:
  users: { is: clients, rate: 20/s, writes: 100%, timeout: 5s, calls: lb }
  lb:
    is: balancer
    like: haproxy
    healthCheck: http
    healthInterval: 1s
    unhealthyAfter: 2
    timeout: 2s
    connectTimeout: 500ms
    retryAt: other
    calls: web
  web:
    is: service
    count: 3
    workers: unlimited
    work: 20ms
    distribution: constant
    publishes: bus/orders
    waitForPublish: true
    timeout: 1s
  bus: { is: rabbitmq, prefetch: 4, networkRecoveryInterval: 2s }
  billing:
    is: service
    count: 2
    workers: unlimited
    work: 30ms
    distribution: constant
    pool: 10
    poolMin: 1
    consumes: bus/orders
    calls: db
    messageRetries: 3
    messageBackOff: 1s
  db: { is: database, connections: 100, work: 10ms, distribution: constant }
links: { latency: 100us }
overdueAfter: 1500ms
until: 24s
