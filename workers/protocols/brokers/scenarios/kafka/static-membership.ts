import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens, noted } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** A consumer is restarted: either the group rebalances twice, or it waits for the same member. */
export const staticMembership = kafkaScenario({
  id: 'broker-static-membership',
  text: {
    en: {
      title: 'Kafka static membership: restart without a rebalance',
      watch:
        'c1 is stopped for an upgrade, and starts again 5 s later. In A it leaves the group and joins as a new member: c2 gives up its partitions in two rebalances. In B each consumer has a group.instance.id: the partitions of c1 wait for it, and c2 notices nothing.',
      try: 'Leave c1 stopped for longer than session.timeout.ms. How long do its orders wait in A, and how long in B?',
    },
    zh: {
      title: 'Kafka 静态成员：重启而不再均衡',
      watch:
        'c1 停机升级，5 s 后重新启动。A 里它先退出消费者组，再以新成员身份加入，两次再均衡都让 c2 交出分区。B 里每个消费者都有 group.instance.id：c1 的分区原地等它回来，c2 完全不受影响。',
      try: '让 c1 停止的时间超过 session.timeout.ms。它的订单在 A 里等多久，在 B 里等多久？',
    },
  },
  suggestion: {
    label: { en: 'Leave c1 stopped', zh: '让 c1 一直停着' },
    without: ['restart'],
    expect: [noted('kafka.rebalance', {}, { to: 2 })],
  },
  producers: ['shop'],
  consumers: ['c1', 'c2'],
  config: {
    'num.partitions': 2,
    publishRate: 8,
    messageKeys: ['ada', 'dee'],
    handling: [30 * MILLISECOND],
    'session.timeout.ms': 10_000,
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['group.instance.id', 'session.timeout.ms', 'publishRate'],
  interventions: [
    happens('stop', 5 * SECOND, { kind: 'stop', node: 'c1' }),
    happens('restart', 10 * SECOND, { kind: 'restart', node: 'c1' }),
  ],
  horizon: 25 * SECOND,
  opening: { time: 4800 * MILLISECOND, speed: 0.5, beside: { 'group.instance.id': '${HOSTNAME}' } },
});
