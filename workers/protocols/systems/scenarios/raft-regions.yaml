id: system-raft-regions
family: system
title:
  en: 'Multi-region Raft: every commit waits for a second region'
  zh: 跨地域 Raft：每次提交都要等第二个地域
watch:
  en: 'Seven servers stand in three regions, 80 ms apart. No region has a majority, so each write waits for a second region. At 5 s all of eu fails.'
  zh: '七台服务器分布在三个区域，相距 80 ms。没有哪个区域单独构成多数派，每次写入都要等另一个区域。5 s 时整个 eu 故障。'
try:
  en: 'The cluster survives the loss of eu. Does it still if one more server crashes?'
  zh: '失去整个 eu，集群还能工作。如果再崩溃一台呢？'
suggestion:
  at: 7s
  do: [{ crash: store-2 }]
  answer:
    en: 'No. Three of seven servers are no majority, so new writes cannot be committed.'
    zh: '不行。七台只剩三台，构不成多数派，新的写入无法提交。'
  figures:
    - { name: writes, since: done, label: { en: 'Writes since then', zh: '此后成功的写入' } }
  expect: [writes < 0.2 * before]
parts:
  users: { is: clients, rate: 5/s, requests: 60, writes: 100%, region: us, calls: store }
  store:
    {
      is: raft,
      count: 7,
      region: [eu, us, ap],
      electionTimeoutMin: 600ms,
      electionTimeoutMax: 1200ms,
      heartbeatInterval: 200ms,
      requestTimeout: 1200ms,
    }
links: { within: { latency: 1ms }, between: { latency: 80ms } }
events: [{ at: 5s, crash: eu }]
until: 15s
opening: { time: 3s, speed: 0.3 }
