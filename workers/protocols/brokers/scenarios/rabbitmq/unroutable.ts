import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { binding, queue, rabbitScenario } from './build.ts';

/** Every third message has a key that no binding matches. */
export const unroutable = rabbitScenario({
  id: 'broker-unroutable',
  text: {
    en: {
      title: 'RabbitMQ: confirmed, but unroutable',
      watch:
        'Every third message has the key ordr, a typo. No queue is bound to that, so the broker drops the message, and confirms it all the same: in A the shop never learns of it. In B the messages have the mandatory flag, so the broker returns them.',
      try: 'Open Metrics and scroll down to the numbers of A: messages published, confirmed and lost. Which of the three would your own monitoring show?',
    },
    zh: {
      title: 'RabbitMQ：已确认，却无处可投',
      watch:
        '每三条消息中有一条把路由键误写成 ordr。没有队列绑定这个键，broker 丢弃消息，却照样确认：A 中的商店永远不会知道。B 把消息设为 mandatory，消息会被退回。',
      try: '打开“指标”，向下滚动，看 A 已发布、已确认和丢失的消息数。你自己的监控能显示其中哪几项？',
    },
  },
  suggestion: { at: 5 * SECOND, open: 'metrics', expect: ['messagesConfirmed = 18', 'messagesLost = 6'] },
  producers: ['shop'],
  consumers: ['w1'],
  config: {
    definitions: {
      exchanges: [{ name: 'shop', type: 'direct', durable: true, arguments: {} }],
      queues: [queue('orders')],
      bindings: [binding('shop', 'orders', 'order')],
    },
    exchange: 'shop',
    messageKeys: ['order', 'order', 'ordr'],
    consume: ['orders'],
    messages: 18,
    publishRate: 6,
    handling: [150 * MILLISECOND],
    prefetch: 2,
  },
  parameters: ['mandatory', 'messageKeys', 'confirms'],
  horizon: 10 * SECOND,
  opening: { time: 300 * MILLISECOND, speed: 0.1, beside: { mandatory: true } },
});
