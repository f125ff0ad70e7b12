id: system-scale-out
family: system
title:
  en: 'Scale-out: more instances exhaust the database'
  zh: 扩容反噬：实例越多，数据库连接越不够
watch:
  en: 'Each instance keeps 10 connections open, and the database allows 30. As the load grows, the autoscaler goes from two instances to four.'
  zh: '每个实例保持 10 个连接，数据库最多允许 30 个。负载增长时，自动扩缩容把实例从两个加到四个。'
try:
  en: 'After scaling out, requests fail although the database is nearly idle. Do smaller pools help?'
  zh: '扩容之后，数据库几乎空闲，请求却失败了。缩小连接池有用吗？'
suggestion:
  label: { en: 'Give each instance 5 connections', zh: '每个实例只用 5 个连接' }
  set: { api.pool: 5 }
  answer:
    en: 'Yes. The pools of all instances now fit the database’s limit, so {failed} requests fail instead of {before.failed}.'
    zh: '有用。所有实例的连接池加起来不再超过数据库的上限，失败的请求从 {before.failed} 个降到 {failed} 个。'
  figures:
    - { name: refused, count: service.no-connection, label: { en: 'Connections refused', zh: '被拒绝的连接' } }
    - { name: failed, label: { en: 'Failed requests', zh: '失败的请求' } }
  expect: [refused = 0, before.refused > 0, failed < 0.1 * before]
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
