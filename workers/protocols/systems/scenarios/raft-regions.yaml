id: system-raft-regions
family: system
title:
  en: 'Multi-region Raft: every commit waits for a second region'
  zh: 跨地域 Raft：每次提交都要等第二个地域
watch:
  en: >-
    Seven servers stand in three regions, 80 ms apart. No region has a majority of four, so each write waits for a
    round trip to another region. In return the cluster goes on when all of eu fails at 5 s.
  zh: 七台服务器分布在三个地域，地域之间单程 80 ms。没有哪个地域凑得出四票的多数，所以每次写入都要等一次跨地域往返。换来的是：5 s 时整个 eu 宕机，集群照样工作。
try:
  en: >-
    Crash one more server after eu has failed. Is there still a majority?
  zh: eu 宕机之后再让一台服务器崩溃。还有多数派吗？
suggestion:
  at: 7s
  do: [{ crash: store-2 }]
  expect: [done < 0.8 * before]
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
