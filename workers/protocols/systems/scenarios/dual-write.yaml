id: system-dual-write
family: system
title:
  en: 'Dual write: a crash between the database and the queue'
  zh: 双写：写完数据库、还没发消息时崩溃
watch:
  en: 'orders stores each order, works on it for 300 ms, and then publishes it for shipping. At 3 s orders crashes, and is back 200 ms later.'
  zh: 'orders 先把订单写入数据库，处理 300 ms，再发消息通知 shipping 发货。3 s 时 orders 崩溃，200 ms 后恢复。'
try:
  en: 'Some stored orders never reach shipping. If an outbox stores each message with its order, does the crash still lose any?'
  zh: '有些订单已经入库，shipping 却一直不知道。如果把消息和订单一起存进发件箱，崩溃还会丢消息吗？'
suggestion:
  label: { en: 'Use an outbox', zh: '使用发件箱' }
  set: { orders.outbox: true }
  answer:
    en: 'No. Without it, {before.writesUnpublished} orders are never published. With it, orders finds their messages in the database after its restart, and publishes them.'
    zh: '不会。没有发件箱时，{before.writesUnpublished} 个订单的消息永远发不出去。有了它，orders 重启后在数据库里找到这些消息，把它们补发出去。'
  figures:
    - { name: writesUnpublished, label: { en: 'Stored, never published', zh: '已入库却从未发布' } }
    - { name: shipped, metric: shipping.done, label: { en: 'Orders shipped', zh: '已发货的订单' } }
  expect: [writesUnpublished = 0, shipped > before]
parts:
  users: { is: clients, rate: 10/s, arrivals: constant, requests: 60, calls: orders, writes: 100% }
  orders:
    is: service
    workers: 32
    distribution: constant
    steps: [{ call: db }, { work: 300ms }, { publish: queue }]
  db: { is: database, work: 5ms }
  queue: { is: rabbitmq }
  shipping: { is: service, work: 10ms, consumes: queue }
links: { latency: 5ms }
events: [{ at: 3s, crash: orders, for: 200ms }]
until: 8s
opening: { time: 2500ms, speed: 0.2 }
