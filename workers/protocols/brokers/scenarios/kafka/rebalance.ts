import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { firstOf } from '../../../shared/scenarios/question.ts';
import { kafkaScenario } from './build.ts';

/** A third consumer joins: either all consumers revoke all partitions, or one revokes one. */
export const rebalance = kafkaScenario({
  id: 'broker-rebalance',
  text: {
    en: {
      title: 'Kafka: a new consumer causes a rebalance',
      watch:
        'c3 joins, so six partitions are shared out anew: a rebalance, which waits for the slow c2. If it is eager, reading stops on all partitions; if cooperative, only on those that move.',
      try: 'c3 joins the group. Which rebalance lets c1 keep reading: eager or cooperative?',
    },
    zh: {
      title: 'Kafka：新消费者引发再均衡',
      watch:
        'c3 加入后，六个分区要重新分配，这就是再均衡，它得等较慢的 c2。急切式再均衡暂停所有分区，协作式只暂停要转移的分区。',
      try: 'c3 加入消费者组。急切式和协作式，哪种再均衡能让 c1 继续读取？',
    },
  },
  suggestion: {
    compares: true,
    at: 6250 * MILLISECOND,
    within: 14 * SECOND,
    answer: {
      en: 'Cooperative. In an eager rebalance c1 gives up all its partitions, and has nothing to do for {before.idleMs}.',
      zh: '协作式。急切式再均衡要 c1 交出全部分区，它只能空等 {before.idleMs}。',
    },
    figures: [
      firstOf('idleMs', 'broker.handle', { node: 'c1' }, 'c1 waits', 'c1 等待'),
      firstOf('assignedMs', 'kafka.assigned', { node: 'c1' }),
    ],
    expect: ['idleMs < 0.2 * before', 'before.idleMs > 1000', 'before.assignedMs > 1000'],
  },
  consumers: ['c1', 'c2', 'c3'],
  // A key for each partition. c2 is slow, so it is in the middle of a long poll when it is asked to rejoin.
  config: {
    'num.partitions': 6,
    publishRate: 12,
    messageKeys: ['ned', 'ben', 'eve', 'tom', 'dee', 'ada'],
    handling: [30 * MILLISECOND, 600 * MILLISECOND, 30 * MILLISECOND],
    'session.timeout.ms': 10_000,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['partition.assignment.strategy', 'num.partitions', 'session.timeout.ms', 'publishRate', 'handling'],
  late: [['c3', 5 * SECOND]],
  horizon: 25 * SECOND,
  opening: { time: 4900 * MILLISECOND, speed: 0.2, beside: { 'partition.assignment.strategy': 'cooperative-sticky' } },
});
