id: system-cache-stampede
family: system
title:
  en: 'Cache stampede: one key expires, and all requests hit the database'
  zh: 缓存击穿：热点键一过期，请求全压到数据库
watch:
  en: >-
    Requests of all users read the same cache entry, key-1. When it expires, every request misses until the first query is
    back, and each miss sends a query of its own. The database is overloaded for two seconds, then idle until the next
    expiry.
  zh: 所有用户的请求都读同一个缓存键 key-1。键一过期，在第一次查询返回之前，每个请求都未命中，各自去查数据库。数据库先过载约两秒，然后一直闲到键再次过期。
try:
  en: >-
    Turn on cache.coalescing. How many queries does one expiry cause now?
  zh: 打开 cache.coalescing（请求合并）。现在一次过期会引起几次查询？
suggestion:
  set: { cache.coalescing: true }
  expect: [delayP99Ms < 0.5 * before]
parts:
  users: { is: clients, rate: 100/s, requests: 1200, calls: cache }
  cache: { is: cache, keys: 1, ttl: 2s, coalescing: false, calls: db }
  db: { is: database, connections: 4, work: 250ms, distribution: constant }
links: { latency: 5ms }
overdueAfter: 1s
until: 13s
opening: { time: 3500ms, speed: 0.2 }
