import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** Two topics on one cluster survive the same crash differently. */
export const topics = kafkaScenario({
  id: 'broker-topics',
  text: {
    en: {
      title: 'Kafka topics: one replica for clicks, three for payments',
      watch:
        'The topic payments has three replicas of its own; clicks has the brokers’ default of one. b1 leads both, and loses power before it has flushed. Once it is fenced, b2 leads payments, and none is missing. The clicks that the slow consumer had not fetched are lost. A dead machine closes no connection, so the clients go on only at about 35 s.',
      try: 'Set default.replication.factor to 3, and compare the messages lost.',
    },
    zh: {
      title: 'Kafka 多主题：付款三副本，点击日志单副本',
      watch:
        '主题 payments 单独设了三个副本，clicks 沿用 broker 默认的一个。两者的领导者都是 b1，它还没刷盘就断电了。b1 被隔离后，payments 由 b2 接手，一条不少；较慢的消费者还没拉取的点击却全丢了。断电的机器不会关闭连接，所以客户端到 35 s 左右才恢复。',
      try: '把 default.replication.factor 改成 3，再比较丢失的消息。',
    },
  },
  suggestion: { set: { 'default.replication.factor': 3 }, expect: ['messagesLost = 0'] },
  producers: ['shop', 'web'],
  consumers: ['books', 'stats'],
  config: {
    topics: [{ name: 'payments', 'replication.factor': 3, 'min.insync.replicas': 2 }, { name: 'clicks' }],
    topic: 'payments',
    'num.partitions': 1,
    'default.replication.factor': 1,
    'min.insync.replicas': 1,
    messages: 60,
    publishRate: 5,
    handling: [10 * MILLISECOND, 400 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
  },
  others: [
    ['web', { topic: 'clicks' }],
    ['stats', { topic: 'clicks', 'group.id': 'stats', 'max.partition.fetch.bytes': 1000 }],
  ],
  parameters: ['default.replication.factor', 'acks', 'publishRate'],
  interventions: [
    happens('power failure', 6 * SECOND, { kind: 'crash', node: 'b1', disk: 'synced' }),
    happens('restart', 22 * SECOND, { kind: 'restart', node: 'b1' }),
  ],
  horizon: 55 * SECOND,
  opening: { time: 5800 * MILLISECOND, speed: 0.5 },
});
