id: system-fan-out
family: system
title:
  en: 'Tail latency: a fan-out to eight shards'
  zh: 长尾延迟：扇出到八个分片
watch:
  en: 'The data is split over eight servers, the shards. search asks all eight, and needs every answer. One shard is rarely slow, but one of eight often is.'
  zh: '数据分散在八台服务器上，每台是一个分片。search 要问全部八个，并等齐所有应答。单个分片很少慢，但八个里常有一个慢。'
try:
  en: 'The eight shards work in parallel. Is asking all of them as quick as asking one?'
  zh: '八个分片并行工作。问八个和只问一个一样快吗？'
suggestion:
  label: { en: 'Ask only one shard', zh: '只问一个分片' }
  set: { search.fanOut: 1 }
  answer:
    en: 'No. A request waits for the slowest of its shards: typically {before.delayP50Ms} with eight, and {delayP50Ms} with one.'
    zh: '不一样。请求要等最慢的那个分片：问八个通常要 {before.delayP50Ms}，只问一个是 {delayP50Ms}。'
  figures:
    - { name: delayP50Ms, label: { en: 'Median delay', zh: '时延中位数' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [delayP50Ms < 0.7 * before]
parts:
  users: { is: clients, rate: 20/s, requests: 200, calls: search }
  search: { is: service, work: 1ms, fanOut: 8, calls: shard }
  shard: { is: service, count: 8, work: 10ms, distribution: log-normal, shape: 1.2 }
links: { latency: 3ms }
until: 12s
opening: { time: 1s, speed: 0.03 }
