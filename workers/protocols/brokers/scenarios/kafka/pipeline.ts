import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** A program commits its input while its output still waits in the producer. */
export const pipeline = kafkaScenario({
  id: 'broker-pipeline',
  text: {
    en: {
      title: 'Kafka pipeline: committed, but never written',
      watch:
        'billing reads orders and writes bills, which wait up to 2 s for their batch (linger.ms). In A the automatic commit does not wait for them: billing crashes, and nine bills are lost. Eight of their orders count as done; only the last is read again. In B it flushes its producer and only then commits, so every order gets its bill.',
      try: 'In A, stop billing gracefully instead of crashing it. Is a bill still lost?',
    },
    zh: {
      title: 'Kafka 流水线：提交了，却没写出去',
      watch:
        'billing 读订单、写账单，账单最多要等 2 s 才凑成批次发出（linger.ms）。A 里自动提交不等账单：billing 一崩溃，九张账单就丢了。其中八份订单已算处理过，只有最后一份会重读。B 里它先 flush 生产者再提交，每份订单都有账单。',
      try: '在 A 里把 billing 的崩溃换成正常停止。还会丢账单吗？',
    },
  },
  suggestion: {
    in: 'A',
    at: 6150 * MILLISECOND,
    without: ['crash'],
    do: [{ kind: 'stop', node: 'billing' }],
    expect: ['messagesLost = 0'],
  },
  producers: ['shop'],
  consumers: ['billing', 'books'],
  config: {
    topics: [{ name: 'orders' }, { name: 'bills' }],
    'num.partitions': 1,
    messages: 60,
    publishRate: 5,
    handling: [10 * MILLISECOND],
    'session.timeout.ms': 6000,
    'auto.commit.interval.ms': 500,
    'group.initial.rebalance.delay.ms': 100,
  },
  others: [
    ['billing', { output: 'bills', 'linger.ms': 2000 }],
    ['books', { topic: 'bills', 'group.id': 'books' }],
  ],
  parameters: ['enable.auto.commit', 'auto.commit.interval.ms', 'publishRate'],
  interventions: [
    happens('crash', 6150 * MILLISECOND, { kind: 'crash', node: 'billing' }),
    happens('restart', 7 * SECOND, { kind: 'restart', node: 'billing' }),
  ],
  horizon: 25 * SECOND,
  overdueAfter: 3 * SECOND,
  opening: { time: 5900 * MILLISECOND, speed: 0.2, beside: { 'enable.auto.commit': false } },
});
