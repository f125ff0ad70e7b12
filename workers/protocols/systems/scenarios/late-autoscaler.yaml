id: system-late-autoscaler
family: system
title:
  en: 'Autoscaling: too late for a spike'
  zh: 自动扩容：赶不上突发流量
watch:
  en: 'At 5 s the load triples. The autoscaler first looks at 15 s, and new instances need 10 s more to start.'
  zh: '5 s 时负载增加到三倍。自动扩缩容到 15 s 才第一次检查，新实例还要 10 s 才能启动。'
try:
  en: 'The autoscaler comes too late for a spike. Does keeping four instances running help?'
  zh: '自动扩容赶不上流量高峰。一直保持四个实例有用吗？'
suggestion:
  label: { en: 'Keep four instances running', zh: '一直保持四个实例' }
  set: { api.count.min: 4 }
  answer:
    en: 'Yes. Spare capacity is there when the spike comes, so {failed} requests fail instead of {before.failed}.'
    zh: '有用。高峰到来时已有富余的容量，失败的请求从 {before.failed} 个降到 {failed} 个。'
  figures:
    - { name: failed, label: { en: 'Failed requests', zh: '失败的请求' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [failed < 0.1 * before, outages = 0]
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
