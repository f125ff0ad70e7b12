import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { kafkaScenario } from './build.ts';

/** A consumer that is too slow falls behind; nothing is lost, and nobody is slowed down. */
export const lag = kafkaScenario({
  id: 'broker-lag',
  text: {
    en: {
      title: 'Kafka: consumer lag grows',
      watch:
        'The shop sends 20 orders a second, and c1 manages 12. The brokers keep everything, and the lag grows. After 15 s c2 takes over half of the partitions, but c1 keeps the two partitions that most keys hash to, and still falls behind.',
      try: 'Make the consumers twice as fast: the lag stays small. Would a second consumer help with a single partition?',
    },
    zh: {
      title: 'Kafka：消费积压越来越多',
      watch:
        '商店每秒发送 20 份订单，c1 只能处理 12 份。broker 把消息都留着，积压越来越多。15 s 后，c2 接手一半分区，但分到键最多的两个分区仍归 c1，它还是跟不上。',
      try: '让消费者快一倍：积压就一直很少。如果只有一个分区，第二个消费者还有用吗？',
    },
  },
  suggestion: {
    label: { en: 'Make the consumers twice as fast', zh: '让消费者快一倍' },
    set: { handling: [40 * MILLISECOND] },
    expect: ['consumerLag < 0.3 * before'],
  },
  producers: ['shop'],
  consumers: ['c1', 'c2'],
  config: {
    'num.partitions': 4,
    publishRate: 20,
    messageKeys: ['ada', 'ben', 'cho', 'dee', 'eve', 'fay', 'gus', 'hal'],
    handling: [80 * MILLISECOND],
    'max.poll.records': 10,
    'auto.commit.interval.ms': 1000,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['num.partitions', 'publishRate', 'handling', 'max.poll.records', 'auto.commit.interval.ms'],
  late: [['c2', 15 * SECOND]],
  horizon: 40 * SECOND,
  opening: { time: 10 * SECOND, speed: 0.5 },
});
