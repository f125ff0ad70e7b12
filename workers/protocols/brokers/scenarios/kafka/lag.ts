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
      try: 'Select c1 and make it faster or slower while it runs. Then run it with a single partition: does the second consumer help?',
    },
    zh: {
      title: 'Kafka：消费积压越来越多',
      watch:
        '商店每秒发送 20 份订单，c1 只能处理 12 份。broker 把消息都留着，积压越来越多。15 s 后，c2 接手一半分区，但分到键最多的两个分区仍归 c1，它还是跟不上。',
      try: '运行时选中 c1，把它调快或调慢。再把分区数改成一个重新运行：第二个消费者帮得上忙吗？',
    },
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
