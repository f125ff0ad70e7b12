id: system-retry-amplification
family: system
title:
  en: 'Retry amplification: three tiers turn one request into 64'
  zh: 重试放大：三层重试，一个请求变成 64 个
watch:
  en: >-
    The clients, web and api each try a call up to four times. From 2 s to 5 s the database fails every query, so
    one request can become 4 × 4 × 4 = 64 queries, just when the database is least able to take them.
  zh: 客户端、web 和 api 每次调用都最多尝试四次。2 s 到 5 s 之间数据库的查询全部失败，于是一个请求最多变成 4 × 4 × 4 = 64 次查询，偏偏是在数据库最扛不住的时候。
try:
  en: >-
    Set api.breaker to 5, and compare the calls per second to db, further down in Metrics. The price: the open
    breaker rejects calls for 5 s, even once db is back.
  zh: 把 api.breaker 设为 5，再到“指标”下方比较 db 每秒收到的调用数。代价是：熔断后的 5 s 内，即使 db 已恢复，调用仍被拒绝。
suggestion:
  set: { api.breaker: 5 }
  expect: [callsSent < 0.7 * before]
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
