import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { kafkaScenario } from './kafka/build.ts';

/** The same orders, the same workers and the same crash, for a log and for a queue. */
export const sameJob = kafkaScenario({
  id: 'broker-same-job',
  text: {
    en: {
      title: 'Kafka vs RabbitMQ: the same worker crashes',
      watch:
        'Two workers share the orders, and w1 crashes. In A (Kafka) nobody reads its partition until its session has timed out; then w2 repeats all that w1 had not committed. In B (RabbitMQ) the queue takes any unacknowledged orders back as soon as the connection is gone, and w2 goes on at once.',
      try: 'Compare in both runs: how long does an order wait, and which are handled twice? A shorter session timeout helps Kafka only in part.',
    },
    zh: {
      title: 'Kafka 与 RabbitMQ：同一个消费者崩溃',
      watch:
        '两个消费者分担订单，w1 崩溃了。A（Kafka）里，会话到期之前没有消费者读它的分区，之后 w2 把 w1 没有提交的全部重做一遍。B（RabbitMQ）里连接一断，未确认的订单（如果有）就回到队列，w2 马上接着处理。',
      try: '比较两次运行：订单要等多久，哪些处理了两次？缩短会话超时，对 Kafka 也只能缓解一部分。',
    },
  },
  suggestion: { in: 'A', set: { 'session.timeout.ms': 6000 }, expect: ['delayP99Ms < before'] },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: {
    'num.partitions': 2,
    messages: 100,
    publishRate: 8,
    'batch.size': 600,
    handling: [100 * MILLISECOND],
    'session.timeout.ms': 10_000,
    'group.initial.rebalance.delay.ms': 100,
  },
  instead: 'rabbitmq',
  parameters: [],
  interventions: [happens('crash', 5 * SECOND, { kind: 'crash', node: 'w1' })],
  horizon: 40 * SECOND,
  opening: { time: 4800 * MILLISECOND, speed: 0.1, beside: { system: 'rabbitmq' } },
});
