id: system-metastable
family: system
title:
  en: 'Metastable failure: retries keep a service down after the cause is gone'
  zh: 亚稳态故障：诱因消失了，重试却让服务起不来
watch:
  en: 'api is slow from 3 s to 5 s, and clients retry what times out. Afterwards api is fast again, but works only on requests whose clients have given up.'
  zh: 'api 在 3 s 到 5 s 之间变慢，客户端会重试超时的请求。之后 api 恢复了速度，处理的却都是客户端已经放弃的请求。'
try:
  en: 'api never recovers from two slow seconds. Does a shorter queue help?'
  zh: 'api 只慢了两秒，却再也恢复不了。缩短队列有用吗？'
suggestion:
  label: { en: 'Limit the queue to 20', zh: '把队列限制为 20' }
  set: { api.queueLimit: 20 }
  answer:
    en: 'Yes. api refuses what it could not answer in time, and recovers: {done} requests succeed instead of {before.done}.'
    zh: '有用。api 直接拒绝来不及处理的请求，于是恢复了：成功的请求从 {before.done} 个增加到 {done} 个。'
  figures:
    - { name: done, label: { en: 'Requests served', zh: '成功的请求' } }
    - { name: answersTooLate, label: { en: 'Answers too late', zh: '来晚的应答' } }
  expect:
    [done > 3 * before, answersTooLate < 0.5 * before, state != failing, state != stalled, state != falling-behind]
parts:
  users: { is: clients, rate: 30/s, requests: 540, timeout: 1s, retries: 2, calls: api }
  api: { is: service, workers: 1, work: 20ms, queueLimit: 10000 }
links: { latency: 5ms }
events:
  - { at: 3s, configure: api, set: { work: 400ms } }
  - { at: 5s, configure: api, set: { work: 20ms } }
until: 18s
opening: { time: 2500ms, speed: 0.5 }
