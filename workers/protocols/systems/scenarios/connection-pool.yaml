id: system-connection-pool
family: system
title:
  en: 'Connection pool: exhausted by round trips, not by work'
  zh: 连接池耗尽：占住连接的是网络往返，不是查询
watch:
  en: >-
    A query takes the database only 10 ms. But the database is in another region, and each query also holds its
    connection for the round trip of 80 ms. So four connections can serve 44 queries per second instead of 400, and a
    queue forms. A held connection counts as busy.
  zh: 数据库执行一次查询只要 10 ms。可它在另一个地域，每次查询还要占着连接走完 80 ms 的往返。于是四个连接每秒只能处理 44 次查询，而不是 400 次，请求排起了队。连接只要被占着，就算忙碌。
try:
  en: >-
    Set db.connections to 8. How does p99 change?
  zh: 把 db.connections 改成 8。p99 怎么变？
suggestion:
  set: { db.connections: 8 }
  expect: [delayP99Ms < 0.5 * before]
parts:
  users: { is: clients, rate: 42/s, requests: 600, calls: api }
  api: { is: service, count: 2, work: 5ms, calls: db }
  db: { is: database, connections: 4, work: 10ms }
regions: { us: [users, api], eu: [db] }
links: { within: { latency: 2ms }, between: { latency: 40ms } }
until: 16s
opening: { time: 5s, speed: 0.1 }
