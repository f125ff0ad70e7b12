id: system-late-autoscaler
family: system
title:
  en: 'Autoscaling: too late for a spike'
  zh: 自动扩容：赶不上突发流量
watch:
  en: >-
    At 5 s the load triples. The autoscaler first looks at 15 s, and new instances need 10 s to start. Until 25 s the
    two running instances are overloaded. They then work off requests that have timed out long ago, so the new ones are
    overloaded in turn, until 40 s.
  zh: 5 s 时请求量变为原来的三倍。自动扩缩器到 15 s 才第一次测量，新实例启动还要 10 s。25 s 之前，仅有的两个实例一直过载；之后它们还在处理早已超时的积压请求，新实例又被压垮，直到 40 s 才恢复。
try:
  en: >-
    Keep four instances running. Does the spike still cause an outage?
  zh: 让四个实例一直运行。突发流量还会造成故障吗？
suggestion:
  set: { api.count.min: 4 }
  expect: [reliability > before, outages == 0]
parts:
  users:
    is: clients
    rate: [{ at: 5s, rate: 20/s }, { at: 6s, rate: 60/s }]
    timeout: 2s
    calls: lb
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: { min: 2, max: 6, target: 50%, startup: 10s }, workers: 2, work: 100ms }
until: 50s
opening: { time: 4s, speed: 1 }
