id: system-scale-out
family: system
title:
  en: 'Scale-out: more instances exhaust the database'
  zh: 扩容反噬：实例越多，数据库连接越不够
watch:
  en: >-
    Each instance keeps a pool of 10 connections open, and the database allows 30. As the load grows, the autoscaler
    goes from two instances to four. One of them gets no connection and fails all its requests, while the database is
    nearly idle.
  zh: 每个实例常驻 10 个连接，而数据库最多允许 30 个。负载上升后，自动扩缩器把实例从两个加到四个，其中一个拿不到连接，请求全部失败，可数据库几乎是空闲的。
try:
  en: >-
    Give each instance a pool of 5. Do requests still fail?
  zh: 把每个实例的连接池改成 5。请求还会失败吗？
suggestion:
  set: { api.pool: 5 }
  expect: [reliability > before, failed == 0]
parts:
  users:
    is: clients
    rate: [{ at: 0s, rate: 30/s }, { at: 5s, rate: 60/s }]
    calls: api
  api:
    is: service
    count: { min: 2, max: 4, target: 40%, startup: 5s, period: 10s }
    workers: 2
    work: 50ms
    pool: 10
    calls: db
  db: { is: database, connections: 30, work: 5ms }
until: 30s
opening: { time: 9s, speed: 1 }
