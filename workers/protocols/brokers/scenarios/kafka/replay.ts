import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { kafkaScenario } from './build.ts';

/** Reading deletes nothing: a second group begins again from an old offset. */
export const replay = kafkaScenario({
  id: 'broker-replay',
  text: {
    en: {
      title: 'Kafka: replaying a topic from an offset',
      watch:
        'c1 reads the orders as they come. At 8 s the consumer “audit”, in a group of its own, goes back to offset 20 and reads everything from there once more. The brokers give it the same messages in the same order, and c1 is not affected.',
      try: 'Let audit read once more, from the beginning. Reading deletes nothing: only retention or compaction does.',
    },
    zh: {
      title: 'Kafka：从某个偏移量重新消费',
      watch:
        '订单一到，c1 就读取。8 s 时，属于另一个消费者组的 audit 回到偏移量 20，从那里把所有订单再读一遍。broker 给它同样的消息、同样的顺序，c1 不受影响。',
      try: '让 audit 从头再读一遍。读取不会删除任何东西：只有保留期限和压缩才会。',
    },
  },
  suggestion: {
    label: { en: 'Let audit read from offset 0', zh: '让 audit 从偏移量 0 读起' },
    at: 12 * SECOND,
    do: [{ kind: 'request', node: 'audit', process: 'kafka', request: { kind: 'seek', offset: 0 } }],
    expect: ['messagesHandledAgain > 2 * before'],
  },
  producers: ['shop'],
  consumers: ['c1', 'audit'],
  others: [['audit', { 'group.id': 'audit' }]],
  config: {
    'num.partitions': 1,
    publishRate: 10,
    // With a slower audit, new orders wait behind the replay so long that it counts as an outage.
    handling: [20 * MILLISECOND, MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
    'auto.commit.interval.ms': 1000,
  },
  parameters: ['publishRate', 'log.retention.bytes', 'log.segment.bytes', 'log.retention.check.interval.ms'],
  requests: [{ time: 8 * SECOND, node: 'audit', request: { kind: 'seek', offset: 20 } }],
  horizon: 20 * SECOND,
  opening: { time: 7900 * MILLISECOND, speed: 0.1, select: 'audit' },
});
