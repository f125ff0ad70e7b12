import { MILLISECOND, SECOND } from '../../../model/time.ts';
import { kafkaScenario } from './kafka-build.ts';

/** A third consumer comes: either all let go of everything, or one lets go of one partition. */
export const rebalance = kafkaScenario({
  id: 'broker-rebalance',
  en: {
    title: 'A new consumer, and who stops for it',
    watch: 'c1 and c2 share six partitions, and c3 joins. In A (eager) all give up all their partitions, and nobody reads until all have joined again. In B (cooperative) they keep reading: only the partitions for c3 move, in a second round.',
    try: 'Watch how the lag grows in A and in B. Then crash c3: what happens at once, and what only when its session ends?',
  },
  zh: {
    title: '来了新消费者，谁要停下来？',
    watch: 'c1 和 c2 分担六个分区，c3 加入。A 里大家交出全部分区，等所有人重新加入后才有人读。B 里各自留着手上的分区：只有要给 c3 的那些换手，分两轮完成。',
    try: '看看 A 和 B 的积压怎样增长。再让 c3 崩溃：哪些立刻发生，哪些要等它的会话到期？',
  },
  producers: ['shop'],
  consumers: ['c1', 'c2', 'c3'],
  config: { 'num.partitions': 6, publishRate: 20, messageKeys: ['ada', 'ben', 'cho', 'dee', 'eve', 'fay', 'gus', 'hal'], handling: [30 * MILLISECOND], 'session.timeout.ms': 10_000, 'group.initial.rebalance.delay.ms': 100 },
  parameters: ['partition.assignment.strategy', 'num.partitions', 'session.timeout.ms', 'publishRate', 'handling'],
  late: [['c3', 8 * SECOND]],
  horizon: 30 * SECOND,
  opening: { time: 7900 * MILLISECOND, speed: 0.2, beside: { 'partition.assignment.strategy': 'cooperative-sticky' } },
});
