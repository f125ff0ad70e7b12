import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** What a consumer had fetched and not committed when it dies is read again by somebody else. */
export const deadConsumer = kafkaScenario({
  id: 'broker-dead-consumer',
  text: {
    en: {
      title: 'Kafka: a consumer crashes before it commits',
      watch:
        'c1 crashes. Since its last commit it has handled five orders, and it has fetched nine more. The brokers keep them all, but know only the committed offset. Its session ends 10 s after its last heartbeat; c2 learns of the rebalance at its next heartbeat, and resumes from that offset.',
      try: 'Predict which of c1’s orders are handled twice, and whether any is lost. Then commit every 500 ms: fewer are repeated.',
    },
    zh: {
      title: 'Kafka：消费者提交偏移量前崩溃',
      watch:
        'c1 崩溃。自上次提交以来，它处理了五份订单，另外还拉取了九份。这些订单 broker 都留着，但 broker 只知道已提交的偏移量。c1 连续 10 s 没有心跳，会话到期；c2 在下一次心跳时得知要再均衡，随后从这个偏移量继续读取。',
      try: '先猜一猜：c1 的哪些订单会处理两次，有没有丢失的。再改为每 500 ms 提交一次：重复的变少了。',
    },
  },
  suggestion: {
    set: { 'auto.commit.interval.ms': 500 },
    expect: ['messagesHandledAgain < before', 'messagesLost = 0'],
  },
  producers: ['shop'],
  consumers: ['c1', 'c2'],
  // c1 gets an order every 250 ms and needs 300 ms for each, so some wait at it; c2 has time for the partition of c1 as
  // well.
  config: {
    'num.partitions': 2,
    publishRate: 8,
    messageKeys: ['ada', 'dee'],
    handling: [300 * MILLISECOND, 60 * MILLISECOND],
    'max.poll.records': 3,
    'session.timeout.ms': 10_000,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: [
    'session.timeout.ms',
    'auto.commit.interval.ms',
    'enable.auto.commit',
    'max.poll.records',
    'publishRate',
    'handling',
  ],
  interventions: [happens('crash', 12_550 * MILLISECOND, { kind: 'crash', node: 'c1' })],
  horizon: 40 * SECOND,
  opening: { time: 12_320 * MILLISECOND, speed: 0.05, select: 'c1' },
});
