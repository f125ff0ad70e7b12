import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { queue, rabbitScenario } from './build.ts';

/** A consumer that publishes, before a queue that refuses: when it acknowledges decides whether work is lost. */
export const pipeline = rabbitScenario({
  id: 'broker-rabbitmq-pipeline',
  text: {
    en: {
      title: 'RabbitMQ pipeline: acknowledge after the confirm',
      watch:
        'For each order, billing publishes an invoice, and the slow mailer sends it. The queue of invoices holds three waiting ones and refuses more. In A, billing has already acknowledged the order when the nack comes, so that invoice is never sent. In B it waits for the confirm, and requeues the order after a nack.',
      try: 'In B, count how often billing handles the same order: a stage of a pipeline has to be idempotent. Then make the mailer as fast as billing.',
    },
    zh: {
      title: 'RabbitMQ 流水线：收到发布确认后再确认消费',
      watch:
        'billing 每处理一个订单就发布一张发票，由较慢的 mailer 寄出。发票队列最多容纳三条等待的消息，再多就拒收。A 中 nack 到达时订单早已确认，这张发票永远不会寄出。B 中 billing 先等发布确认，收到 nack 就把订单放回队列。',
      try: '在 B 中数一数 billing 把同一个订单处理了几次：流水线的每一级都必须幂等。再让 mailer 和 billing 一样快。',
    },
  },
  suggestion: {
    label: { en: 'Make the mailer as fast as billing', zh: '让 mailer 和 billing 一样快' },
    set: { handling: [200 * MILLISECOND, 200 * MILLISECOND] },
    expect: ['messagesRefused = 0'],
  },
  producers: ['shop'],
  consumers: ['billing', 'mailer'],
  config: {
    definitions: {
      queues: [queue('orders'), queue('invoices', { 'x-max-length': 3, 'x-overflow': 'reject-publish' })],
    },
    consume: ['orders', 'invoices'],
    forwardTo: ['invoices', ''],
    messages: 12,
    publishRate: 5,
    handling: [200 * MILLISECOND, 600 * MILLISECOND],
    prefetch: 1,
  },
  parameters: ['acknowledge', 'handling', 'prefetch'],
  horizon: 15 * SECOND,
  opening: { time: 1300 * MILLISECOND, speed: 0.1, beside: { acknowledge: 'after-confirm' } },
});
