import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** A third consumer comes: either all let go of everything, or one lets go of one partition. */
export const rebalance = kafkaScenario({
  id: 'broker-rebalance',
  text: {
    en: {
      title: 'Kafka: a new consumer causes a rebalance',
      watch:
        'c1 and c2 share six partitions, and c3 joins. The rebalance has to wait until the slow c2 has handled the messages of its last poll. In A (eager) c1 gives up all its partitions, and is idle meanwhile. In B (cooperative) it keeps reading: only the partitions for c3 move, in a second round, and their uncommitted orders are handled again.',
      try: 'Compare what c1 handles in A and in B. Then crash c3: what happens at once, and what only when its session ends?',
    },
    zh: {
      title: 'Kafka：新消费者引发再均衡',
      watch:
        'c1 和 c2 分担六个分区，c3 加入。再均衡要等较慢的 c2 处理完这次 poll 的消息。A（急切式）里 c1 交出全部分区，只能空等。B（协作式）里它照常读取：只有分给 c3 的分区需要转移，分两轮完成，其中尚未提交的订单会再处理一遍。',
      try: '比较 c1 在 A 和 B 里的处理速率。再让 c3 崩溃：哪些立刻发生，哪些要等它的会话到期？',
    },
  },
  suggestion: { at: 15 * SECOND, do: [{ kind: 'crash', node: 'c3' }], expect: [noted('kafka.rebalance')] },
  producers: ['shop'],
  consumers: ['c1', 'c2', 'c3'],
  // A key for each partition. c2 is slow, so it is in the middle of a long poll when it is asked to rejoin.
  config: {
    'num.partitions': 6,
    publishRate: 18,
    messageKeys: ['ned', 'ben', 'eve', 'tom', 'dee', 'ada'],
    handling: [30 * MILLISECOND, 220 * MILLISECOND, 30 * MILLISECOND],
    'session.timeout.ms': 10_000,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['partition.assignment.strategy', 'num.partitions', 'session.timeout.ms', 'publishRate', 'handling'],
  late: [['c3', 8 * SECOND]],
  horizon: 30 * SECOND,
  opening: { time: 7900 * MILLISECOND, speed: 0.2, beside: { 'partition.assignment.strategy': 'cooperative-sticky' } },
});
