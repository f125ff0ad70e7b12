import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

const LATENCY = 5 * MILLISECOND;

/** One of three subscribers is slow: either the publisher waits for it, or the messages do. */
export const slowSubscriber = patternsScenario({
  id: 'message-slow-subscriber',
  text: {
    en: {
      title: 'Publish/subscribe: a slow subscriber falls behind',
      watch:
        'A shop publishes an order every 20 ms. The subscribers “stock” and “mail” are quick, but “print” needs 78 ms for each. In A the shop waits until all three are done, so it sends only as fast as “print” works, and the orders pile up at the shop. In B it does not wait: they queue up at “print”, until its queue is full and the next ones are lost.',
      try: 'Crash “print” in both runs. In which one does that slow the shop down?',
    },
    zh: {
      title: '发布订阅：慢订阅者越落越远',
      watch:
        '商店每 20 ms 发布一份订单。stock 和 mail 很快，print 处理一份却要 78 ms。A 里商店等三方都完成，于是只能按 print 的速度发送，订单积压在商店。B 里它不等待：订单在 print 处排队，直到队列满了，后面的订单就丢了。',
      try: '让两次运行里的 print 都崩溃。哪一边的 shop 会因此慢下来？',
    },
  },
  suggestion: { do: [{ kind: 'crash', node: 'print' }], expect: ['messagesSent < 0.7 * before'] },
  nodes: nodesOf(['shop', 'orders', 'stock', 'mail', 'print']),
  links: [
    link('shop', 'orders', { latency: LATENCY, bandwidth: 10_000_000 }),
    ...['stock', 'mail', 'print'].map((subscriber) =>
      link('orders', subscriber, { latency: LATENCY, bandwidth: 10_000_000 }),
    ),
  ],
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
