id: system-retry-amplification
family: system
title:
  en: 'Retry amplification: three tiers turn one request into 64'
  zh: 重试放大：三层重试，一个请求变成 64 个
watch:
  en: 'The clients, web and api each try a call up to four times. From 2 s to 5 s the database fails every query, so one request can become 64 queries.'
  zh: '客户端、web 和 api 各自最多尝试四次。2 s 到 5 s 之间数据库的每次查询都失败，一个请求最多会变成 64 次查询。'
try:
  en: 'Retries multiply the load on a failing database. Does a circuit breaker help?'
  zh: '重试成倍放大了故障数据库的负载。熔断器有用吗？'
suggestion:
  label: { en: 'Add a circuit breaker to api', zh: '给 api 加上熔断器' }
  set: { api.breaker: 5 }
  answer:
    en: 'It spares the database: {queries} queries instead of {before.queries}. But it stays open after the database is back, so {increase.failed} more requests fail.'
    zh: '它保护了数据库：查询从 {before.queries} 次降到 {queries} 次。但数据库恢复后它仍然断开，失败的请求多了 {increase.failed} 个。'
  figures:
    - { name: queries, count: service.call, node: api, label: { en: 'Database queries', zh: '数据库查询' } }
    - { name: failed, label: { en: 'Failed requests', zh: '失败的请求' } }
  expect: [queries < 0.5 * before, failed > before]
parts:
  users: { is: clients, rate: 4/s, requests: 32, retries: 3, calls: web }
  web: { is: service, work: 2ms, retries: 3, backOff: 5ms, calls: api }
  api: { is: service, work: 2ms, retries: 3, backOff: 5ms, breaker: 0, calls: db }
  db: { is: database, connections: 4, work: 5ms }
links: { latency: 2ms }
events:
  - { at: 2s, configure: db, set: { errors: 100% } }
  - { at: 5s, configure: db, set: { errors: 0% } }
until: 10s
opening: { time: 1900ms, speed: 0.1 }
