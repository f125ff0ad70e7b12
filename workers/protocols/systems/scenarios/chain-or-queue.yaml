id: system-chain-or-queue
family: system
title:
  en: 'Sync call vs message queue: who waits when a service is slow?'
  zh: 同步调用与消息队列：下游变慢时，谁在等？
watch:
  en: 'Two shops send a mail for each order. shop-a calls its mail service and waits; shop-b publishes to a queue. From 3 s to 6 s both mail services are slow.'
  zh: '两家商店每个订单都要发邮件。shop-a 调用邮件服务并等待，shop-b 把消息发到队列。3 s 到 6 s 之间，两边的邮件服务都很慢。'
try:
  en: 'Both mail services slow down. If they crash, which shop goes on taking orders?'
  zh: '两边的邮件服务都变慢了。如果它们崩溃，哪家商店还能继续接单？'
suggestion:
  label: { en: 'Crash both mail services', zh: '让两个邮件服务都崩溃' }
  at: 7s
  do: [{ crash: mail-a }, { crash: mail-b }]
  answer:
    en: 'shop-b does: its mails wait in the queue. shop-a needs an answer from its mail service, and loses {decrease.ordersA} orders.'
    zh: 'shop-b 能：它的邮件在队列里等着。shop-a 必须等邮件服务应答，因此少接了 {decrease.ordersA} 个订单。'
  figures:
    - { name: ordersA, metric: users-a.done, label: { en: 'Orders at shop-a', zh: 'shop-a 的订单' } }
    - { name: ordersB, metric: users-b.done, label: { en: 'Orders at shop-b', zh: 'shop-b 的订单' } }
  expect: [ordersA < 0.9 * before, ordersB = before]
parts:
  users-a: { is: clients, rate: 15/s, requests: 150, calls: shop-a }
  shop-a: { is: service, work: 5ms, calls: mail-a }
  mail-a: { is: service, workers: 2, work: 40ms }
  users-b: { is: clients, rate: 15/s, requests: 150, calls: shop-b }
  shop-b: { is: service, work: 5ms, publishes: queue }
  queue: { is: rabbitmq, prefetch: 2 }
  mail-b: { is: service, workers: 2, work: 40ms, consumes: queue }
links: { latency: 5ms }
events:
  - { at: 3s, configure: mail-a, set: { work: 500ms } }
  - { at: 3s, configure: mail-b, set: { work: 500ms } }
  - { at: 6s, configure: mail-a, set: { work: 40ms } }
  - { at: 6s, configure: mail-b, set: { work: 40ms } }
overdueAfter: 1s
until: 12s
opening: { time: 2500ms, speed: 0.3 }
