import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { queue, rabbitScenario } from './build.ts';

/** A consumer that publishes on its only connection cannot work off the queue that has raised the alarm. */
export const memoryAlarm = rabbitScenario({
  id: 'broker-rabbitmq-memory-alarm',
  text: {
    en: {
      title: 'RabbitMQ memory alarm: a pipeline blocks itself',
      watch:
        'Orders pile up until the broker raises its memory alarm, and blocks every connection that publishes. Billing publishes its invoices on the connection on which it consumes, so its acknowledgements are not read either. The queue cannot shrink, and the alarm never ends.',
      try: 'Prevent the alarm with a max-length of 5. Or raise the watermark while the run plays, as an operator would.',
    },
    zh: {
      title: 'RabbitMQ 内存告警：流水线把自己堵死',
      watch:
        '订单越积越多，broker 触发内存告警，阻塞所有发布消息的连接。billing 消费订单和发布发票用的是同一条连接，于是它的确认也无人读取。队列无法变短，告警永远不会解除。',
      try: '把 max-length 设为 5，告警就不会触发。也可以像运维人员那样，在运行中调高水位线。',
    },
  },
  suggestion: { set: { 'max-length': 5 }, expect: ['overdue = 0'] },
  producers: ['shop'],
  consumers: ['billing', 'mailer'],
  config: {
    definitions: { queues: [queue('orders'), queue('invoices')] },
    'vm_memory_high_watermark.absolute': 10_000,
    consume: ['orders', 'invoices'],
    forwardTo: ['invoices', ''],
    messages: 30,
    messageBytes: 1000,
    publishRate: 10,
    handling: [300 * MILLISECOND, 100 * MILLISECOND],
    prefetch: 1,
  },
  parameters: ['vm_memory_high_watermark.absolute', 'max-length', 'publishRate'],
  horizon: 15 * SECOND,
  opening: { time: 1600 * MILLISECOND, speed: 0.1 },
});
