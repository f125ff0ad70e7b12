id: system-cache-stampede
family: system
title:
  en: 'Cache stampede: one key expires, and all requests hit the database'
  zh: 缓存击穿：热点键一过期，请求全压到数据库
watch:
  en: 'All users read the same cache entry. When it expires, every request misses until the first query is back.'
  zh: '所有用户都读同一个缓存键。键一过期，在第一次查询返回之前，每个请求都未命中。'
try:
  en: 'Every miss sends its own query to the database. What if they share one?'
  zh: '每次未命中都各自去查数据库。如果它们共用一次查询呢？'
suggestion:
  label: { en: 'Let misses share one query', zh: '让未命中的请求共用一次查询' }
  set: { cache.coalescing: true }
  answer:
    en: 'The database gets {queries} queries instead of {before.queries}, so the slowest requests take {delayP99Ms} instead of {before.delayP99Ms}.'
    zh: '数据库收到的查询从 {before.queries} 次降到 {queries} 次，最慢的请求从 {before.delayP99Ms} 缩短到 {delayP99Ms}。'
  figures:
    - { name: queries, count: service.work, node: db, label: { en: 'Database queries', zh: '数据库查询' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [queries < 0.5 * before, delayP99Ms < 0.5 * before]
parts:
  users: { is: clients, rate: 100/s, requests: 1200, calls: cache }
  cache: { is: cache, keys: 1, ttl: 2s, coalescing: false, calls: db }
  db: { is: database, connections: 4, work: 250ms, distribution: constant }
links: { latency: 5ms }
overdueAfter: 1s
until: 13s
opening: { time: 3500ms, speed: 0.2 }
