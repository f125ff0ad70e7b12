import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { binding, queue, rabbitScenario } from './build.ts';

/** One exchange, three queues, and keys that fit some of them. */
export const topicExchange = rabbitScenario({
  id: 'broker-topic-exchange',
  text: {
    en: {
      title: 'RabbitMQ: a topic exchange routes by pattern',
      watch:
        'The shop publishes with the keys order.paid.eu, order.new.us, order.new.eu and order.paid.us in turn. The queue invoices is bound to order.paid.*, stock-eu to order.*.eu, audit to order.# and *.paid.*. Each queue gets one copy of a matching message, even if two of its bindings match; nobody reads stock-eu and audit.',
      try: 'Add payment.eu to the keys. Which queue gets it, and is the shop told what happened to it?',
    },
    zh: {
      title: 'RabbitMQ：主题交换机按模式路由',
      watch:
        '商店依次使用路由键 order.paid.eu、order.new.us、order.new.eu 和 order.paid.us 发布消息。invoices 绑定 order.paid.*，stock-eu 绑定 order.*.eu，audit 绑定 order.# 和 *.paid.*。匹配的队列各得一份，匹配两个绑定也只得一份；没有人读取 stock-eu 和 audit。',
      try: '加上路由键 payment.eu。哪个队列会得到它？商店能知道它是否进了队列吗？',
    },
  },
  suggestion: {
    label: { en: 'Add the key payment.eu', zh: '加上路由键 payment.eu' },
    set: { messageKeys: ['order.paid.eu', 'order.new.us', 'order.new.eu', 'order.paid.us', 'payment.eu'] },
    expect: ['messagesLost >= 1', 'messagesConfirmed = before'],
  },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: {
    definitions: {
      exchanges: [{ name: 'orders', type: 'topic', durable: true, arguments: {} }],
      queues: [queue('invoices'), queue('stock-eu'), queue('audit')],
      bindings: [
        binding('orders', 'invoices', 'order.paid.*'),
        binding('orders', 'stock-eu', 'order.*.eu'),
        binding('orders', 'audit', 'order.#'),
        binding('orders', 'audit', '*.paid.*'),
      ],
    },
    exchange: 'orders',
    messageKeys: ['order.paid.eu', 'order.new.us', 'order.new.eu', 'order.paid.us'],
    consume: ['invoices'],
    messages: 24,
    publishRate: 8,
    handling: [400 * MILLISECOND],
    prefetch: 2,
  },
  parameters: ['messageKeys', 'mandatory', 'prefetch', 'publishRate'],
  horizon: 15 * SECOND,
  opening: { time: SECOND, speed: 0.1 },
});
