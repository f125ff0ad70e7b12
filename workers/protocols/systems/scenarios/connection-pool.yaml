id: system-connection-pool
family: system
title:
  en: 'Connection pool: requests wait for an idle database'
  zh: 连接池：数据库很闲，请求却在等
watch:
  en: 'A query takes the database only 10 ms. But the database is in another region, so each query holds one of its four connections for a round trip of 80 ms too.'
  zh: '数据库处理一次查询只要 10 ms。但它在另一个区域，每次查询还要在 80 ms 的往返期间占着四个连接中的一个。'
try:
  en: 'The database has little work, yet requests wait. Do more connections help?'
  zh: '数据库没多少活，请求却在排队。增加连接有用吗？'
suggestion:
  label: { en: 'Allow 8 connections', zh: '允许 8 个连接' }
  set: { db.connections: 8 }
  answer:
    en: 'Yes. Requests were waiting for a free connection: the slowest now take {delayP99Ms} instead of {before.delayP99Ms}.'
    zh: '有用。请求等的是空闲连接：最慢的请求从 {before.delayP99Ms} 缩短到 {delayP99Ms}。'
  figures:
    - { name: queued, count: service.queue, node: db, label: { en: 'Had to wait', zh: '排过队的请求' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [queued < 0.5 * before, delayP99Ms < 0.5 * before]
parts:
  users: { is: clients, rate: 42/s, requests: 600, calls: api }
  api: { is: service, count: 2, work: 5ms, calls: db }
  db: { is: database, connections: 4, work: 10ms }
regions: { us: [users, api], eu: [db] }
links: { within: { latency: 2ms }, between: { latency: 40ms } }
until: 16s
opening: { time: 5s, speed: 0.1 }
