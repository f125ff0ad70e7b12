import { SECOND, MILLISECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** The leader dies with what nobody else has: in one run it was confirmed before. */
export const deadLeader = kafkaScenario({
  id: 'broker-dead-leader',
  text: {
    en: {
      title: 'Kafka acks: what survives the leader’s crash',
      watch:
        'b1 leads the only partition. It is cut off from its followers, and crashes soon after. In A it confirms an order as soon as it has it (acks=1): orders that no follower has are lost, although they were confirmed. In B it waits for all in-sync replicas (acks=all), so the shop sends those orders again.',
      try: 'Continue until b1 restarts at 20 s: what does it do with the orders that only it had? Compare the messages lost in both runs.',
    },
    zh: {
      title: 'Kafka acks：leader 崩溃后还剩什么',
      watch:
        'b1 是唯一分区的领导者，先与跟随者断开，不久又崩溃了。A 里它自己写入订单后就确认（acks=1）：尚未复制的订单都丢了，商店却已收到确认。B 里它要等所有同步副本（acks=all），所以商店会把这些订单重新发送。',
      try: '继续播放，直到 b1 在 20 s 时重启：那些没来得及复制的订单，它会怎么处理？比较两边丢失的消息。',
    },
  },
  suggestion: { at: 20 * SECOND, select: 'b1', expect: ['messagesLost >= 1'] },
  producers: ['shop'],
  consumers: ['c1'],
  config: {
    'num.partitions': 1,
    acks: '1',
    publishRate: 10,
    handling: [10 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
    'auto.commit.interval.ms': 1000,
  },
  parameters: ['acks', 'min.insync.replicas', 'enable.idempotence', 'publishRate', 'request.timeout.ms'],
  interventions: [
    happens('cut off', 4 * SECOND, { kind: 'partition', cuts: [{ link: 'b1-b2' }, { link: 'b1-b3' }] }),
    happens('crash', 5 * SECOND, { kind: 'crash', node: 'b1' }),
    happens('heal', 6 * SECOND, { kind: 'heal', links: ['b1-b2', 'b1-b3'] }),
    happens('restart', 20 * SECOND, { kind: 'restart', node: 'b1' }),
  ],
  horizon: 30 * SECOND,
  opening: { time: 3900 * MILLISECOND, speed: 0.2, beside: { acks: 'all' } },
});
