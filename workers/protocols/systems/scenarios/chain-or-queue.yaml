id: system-chain-or-queue
family: system
title:
  en: 'Sync call vs message queue: who waits when a service is slow?'
  zh: 同步调用与消息队列：下游变慢时，谁在等？
watch:
  en: >-
    Two shops send a mail for each order. shop-a calls its mail service and waits; shop-b publishes to a queue. From
    3 s to 6 s both mail services are slow: the users of shop-a wait for seconds, while shop-b’s mails wait in the
    queue.
  zh: 两家商店每收到一个订单都要发邮件。shop-a 同步调用邮件服务并等待，shop-b 把消息发到队列。3 s 到 6 s 之间两边的邮件服务都变慢了：shop-a 的用户要等上几秒，shop-b 这边等着的只是队列里的邮件。
try:
  en: >-
    Crash mail-a and mail-b. Which shop goes on taking orders?
  zh: 让 mail-a 和 mail-b 都崩溃。哪家商店还能继续接单？
suggestion:
  at: 7s
  do: [{ crash: mail-a }, { crash: mail-b }]
  expect: [users-a.done < before, users-b.done = before]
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
