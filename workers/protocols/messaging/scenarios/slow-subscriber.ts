import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { countOf, figure } from '../../shared/scenarios/question.ts';
import { linksNamed, nodesOf } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

const direction = { latency: 5 * MILLISECOND, bandwidth: 10_000_000 };

/** One of three subscribers is slow: either the publisher waits for it, or the messages do. */
export const slowSubscriber = patternsScenario({
  id: 'message-slow-subscriber',
  text: {
    en: {
      title: 'Publish/subscribe: one subscriber is slow',
      watch:
        'A shop publishes an order every 20 ms, but the subscriber “print” needs 78 ms for each. In A the shop waits for all subscribers. In B it does not.',
      try: 'One subscriber is slow. Who pays: the shop, or that subscriber?',
    },
    zh: {
      title: '发布订阅：有一个订阅者很慢',
      watch: '商店每 20 ms 发布一份订单，订阅者“打印”处理一份却要 78 ms。A 里商店等所有订阅者完成，B 里不等。',
      try: '有一个订阅者很慢。吃亏的是商店，还是它自己？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'A shop that waits is slowed to {before.messagesSent} orders. One that does not wait publishes {messagesSent}, and the slow subscriber loses {dropped} of them.',
      zh: '商店如果等待，就只能发布 {before.messagesSent} 份订单；如果不等，能发布 {messagesSent} 份，但慢的订阅者会丢掉其中 {dropped} 份。',
    },
    figures: [
      figure('messagesSent', 'Orders published', '发布的订单'),
      countOf('dropped', 'patterns.full', { node: 'print' }, 'Lost at print', '打印服务丢失的订单'),
    ],
    expect: ['messagesSent > 2 * before', 'dropped > 0', 'before.dropped = 0'],
  },
  nodes: nodesOf(['shop', 'orders', 'stock', 'mail', 'print']),
  links: linksNamed(['shop-orders', 'orders-stock', 'orders-mail', 'orders-print'], direction),
  config: {
    pattern: 'publish-subscribe',
    senders: ['shop'],
    broker: ['orders'],
    receivers: ['stock', 'mail', 'print'],
    bytes: 1250,
    rate: 50,
    handling: [10 * MILLISECOND, 10 * MILLISECOND, 78 * MILLISECOND],
    room: 8,
  },
  parameters: ['manner', 'rate', 'bytes', 'handling', 'room', 'window', 'delivery', 'timeout', 'topics', 'filters'],
  horizon: 2 * SECOND,
  opening: { time: 249 * MILLISECOND, speed: 0.01, beside: { manner: 'asynchronous' } },
});
