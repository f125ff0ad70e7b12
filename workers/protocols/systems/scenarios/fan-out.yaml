id: system-fan-out
family: system
title:
  en: 'Tail latency: a fan-out waits for its slowest call'
  zh: 长尾延迟：扇出要等最慢的那个调用
watch:
  en: >-
    search asks all eight shards and needs every answer. A shard is rarely slow, but one of eight often is: the slow
    10% of a shard’s answers reach more than half of the requests, since 1 − 0.9⁸ = 57%.
  zh: search 同时查询八个分片，每个响应都要等到。单个分片很少变慢，八个里有一个慢却很常见：每个分片最慢的 10% 会拖累一半以上的请求，因为 1 − 0.9⁸ = 57%。
try:
  en: >-
    Set search.fanOut to 1, and compare the median delay.
  zh: 把 search.fanOut 改成 1，再比较延迟的中位数。
suggestion:
  set: { search.fanOut: 1 }
  expect: [delayP50Ms < 0.7 * before]
parts:
  users: { is: clients, rate: 20/s, requests: 200, calls: search }
  search: { is: service, work: 1ms, fanOut: 8, calls: shard }
  shard: { is: service, count: 8, work: 10ms, distribution: log-normal, shape: 1.2 }
links: { latency: 3ms }
until: 12s
opening: { time: 1s, speed: 0.03 }
