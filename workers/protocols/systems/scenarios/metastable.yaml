id: system-metastable
family: system
title:
  en: 'Metastable failure: retries keep a service down after the cause is gone'
  zh: 亚稳态故障：诱因消失了，重试却让服务起不来
watch:
  en: >-
    api is slow from 3 s to 5 s. Requests time out in its queue and are retried, which triples the load. From 5 s on
    api is as fast as before, but it works only on requests whose clients have given up, and never recovers.
  zh: api 在 3 s 到 5 s 之间变慢。请求在队列里超时后被重试，负载变成三倍。5 s 之后 api 恢复了原来的速度，处理的却都是客户端早已放弃的请求，再也缓不过来。
try:
  en: >-
    Set api.queueLimit to 20, or users.retries to 0. Does api recover?
  zh: 把 api.queueLimit 改成 20，或把 users.retries 改成 0。api 能恢复吗？
suggestion:
  set: { api.queueLimit: 20 }
  expect: [done > 3 * before]
parts:
  users: { is: clients, rate: 30/s, requests: 540, timeout: 1s, retries: 2, calls: api }
  api: { is: service, workers: 1, work: 20ms, queueLimit: 10000 }
links: { latency: 5ms }
events:
  - { at: 3s, configure: api, set: { work: 400ms } }
  - { at: 5s, configure: api, set: { work: 20ms } }
until: 18s
opening: { time: 2500ms, speed: 0.5 }
