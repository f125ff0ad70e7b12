import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { figure } from '../../../shared/scenarios/question.ts';
import { kafkaScenario } from './build.ts';

/** A consumer that is too slow falls behind; nothing is lost, and nobody is slowed down. */
export const lag = kafkaScenario({
  id: 'broker-lag',
  text: {
    en: {
      title: 'Kafka: consumer lag grows',
      watch:
        'The shop sends 20 orders a second, and c1 handles 12, so its backlog, the lag, grows. After 15 s c2 joins, but c1 keeps the two busiest partitions.',
      try: 'Unread orders pile up. Does that stop if the consumers are twice as fast?',
    },
    zh: {
      title: 'Kafka：消费积压越来越多',
      watch: '商店每秒发送 20 份订单，c1 只能处理 12 份，积压越来越多。15 s 后 c2 加入，但最忙的两个分区仍归 c1。',
      try: '未读的订单越积越多。消费者快一倍，积压还会增长吗？',
    },
  },
  suggestion: {
    label: { en: 'Make the consumers twice as fast', zh: '让消费者快一倍' },
    set: { handling: [40 * MILLISECOND] },
    answer: {
      en: 'Yes. They now keep up with the shop, so the lag ends at {consumerLag} orders instead of {before.consumerLag}.',
      zh: '不会。消费者跟得上商店了，最后只积压 {consumerLag} 份订单，而不是 {before.consumerLag} 份。',
    },
    figures: [figure('consumerLag', 'Lag', '积压量'), figure('delayP50Ms', 'Median delay', '时延中位数')],
    expect: ['consumerLag < 0.3 * before', 'overdue = 0', 'before.overdue > 0'],
  },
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
  opening: { time: 5 * SECOND, speed: 0.5 },
});
