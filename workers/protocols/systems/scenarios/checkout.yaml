id: system-checkout
family: system
title:
  en: 'Microservices: a checkout from the balancer to Kafka'
  zh: 微服务：一次下单，从负载均衡器到 Kafka
watch:
  en: >-
    A request goes through the balancer to api, which asks the cache; a miss goes on to the database. Each order is
    then published to Kafka (orders), where billing consumes it. Metrics shows how busy each part is and, further down,
    follows one request through all of them.
  zh: 请求经负载均衡器到达 api，api 查缓存，未命中再查数据库。随后订单发布到 Kafka（orders），由 billing 消费。“指标”里有各组件的利用率，往下还能看到一个请求走完全程的瀑布图。
try:
  en: >-
    Double the rate of the users. Which part fills up first?
  zh: 把用户的请求速率加倍。哪个部件最先占满？
suggestion:
  set: { users.rate: 100 }
  expect: [delayP99Ms > 1.5 * before]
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
