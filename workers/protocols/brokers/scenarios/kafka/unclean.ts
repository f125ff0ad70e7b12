import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** The last one in sync dies: wait for it, or go on with one that lacks something. */
export const unclean = kafkaScenario({
  id: 'broker-unclean-election',
  text: {
    en: {
      title: 'Kafka unclean election: available, or complete?',
      watch:
        'b3 was down for so long that it is out of sync. Now b1 and b2, which have every order, die as well, and b3 comes back. In A the partition has no leader, and orders wait. In B an unclean election makes b3 the leader (unclean.leader.election.enable): new orders are accepted again, but those that b3 lacks are gone from the log, although they were confirmed.',
      try: 'Restart b1 in both runs: what becomes of the orders that b3 lacks?',
    },
    zh: {
      title: 'Kafka unclean 选举：要可用还是要完整？',
      watch:
        'b3 停机太久，已经不同步。现在数据完整的 b1 和 b2 也崩溃了，b3 却恢复了。A 里分区没有领导者，订单只能等。B 里允许不同步的 b3 当选（unclean.leader.election.enable）：新订单又能写入，但 b3 没有的订单都从日志里消失了，尽管它们已得到确认。',
      try: '在两边重启 b1：b3 缺少的那些订单会怎样？',
    },
  },
  suggestion: {
    at: 30 * SECOND,
    do: [{ kind: 'restart', node: 'b1' }],
    expect: ['messagesHandled > 2 * before', 'messagesMissingFromLog = 0'],
  },
  producers: ['shop'],
  consumers: ['c1'],
  brokers: ['b1', 'b2', 'b3', 'b4', 'b5'],
  config: {
    'num.partitions': 1,
    'default.replication.factor': 3,
    'min.insync.replicas': 1,
    publishRate: 5,
    handling: [10 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
    'auto.commit.interval.ms': 1000,
  },
  parameters: ['unclean.leader.election.enable', 'min.insync.replicas', 'acks'],
  interventions: [
    happens('b3 dies', 3 * SECOND, { kind: 'crash', node: 'b3' }),
    happens('b2 dies', 16 * SECOND, { kind: 'crash', node: 'b2' }),
    happens('b1 dies', 16.5 * SECOND, { kind: 'crash', node: 'b1' }),
    happens('b3 is back', 17 * SECOND, { kind: 'restart', node: 'b3' }),
  ],
  horizon: 50 * SECOND,
  opening: { time: 15_500 * MILLISECOND, speed: 0.5, beside: { 'unclean.leader.election.enable': true } },
});
