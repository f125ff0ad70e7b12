id: system-checkout
family: system
title:
  en: 'Microservices: a checkout from the balancer to Kafka'
  zh: 微服务：一次下单，从负载均衡器到 Kafka
watch:
  en: 'A request goes through the balancer to api, which asks the cache; a miss goes on to the database. Each order is published to Kafka, where billing consumes it.'
  zh: '请求经负载均衡器到达 api，api 先查缓存，未命中再查数据库。每个订单都发布到 Kafka，由 billing 消费。'
try:
  en: 'If users come twice as fast, where do their requests queue?'
  zh: '如果用户来得快一倍，请求会在哪里排队？'
suggestion:
  label: { en: 'Double the requests per second', zh: '把每秒请求数加倍' }
  set: { users.rate: 100 }
  answer:
    en: 'At the database: {queued} queries find all its connections busy, and the slowest requests take {delayP99Ms} instead of {before.delayP99Ms}.'
    zh: '在数据库：{queued} 次查询遇到连接全被占用，最慢的请求从 {before.delayP99Ms} 增加到 {delayP99Ms}。'
  figures:
    - { name: queued, count: service.queue, node: db, label: { en: 'Queries that waited', zh: '排过队的查询' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [queued > 1.5 * before, delayP99Ms > 1.5 * before]
parts:
  users: { is: clients, rate: 50/s, requests: 500, calls: lb }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: 3, workers: 2, work: 30ms, calls: cache, publishes: orders }
  cache: { is: cache, keys: 100, ttl: 2s, calls: db }
  db: { is: database, connections: 3, work: 70ms }
  orders: { is: kafka, brokers: 1, partitions: 2 }
  billing: { is: service, count: 2, work: 12ms, consumes: orders }
links: { latency: 4ms }
overdueAfter: 1s
until: 12s
opening: { time: 3s, speed: 0.05 }
