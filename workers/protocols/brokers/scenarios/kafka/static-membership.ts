import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { countOf, noted } from '../../../shared/scenarios/question.ts';
import { delayP99 } from '../figures.ts';
import { kafkaScenario } from './build.ts';

/** A consumer is restarted: either the group rebalances twice, or it waits for the same member. */
export const staticMembership = kafkaScenario({
  id: 'broker-static-membership',
  text: {
    en: {
      title: 'Kafka static membership: a consumer restarts',
      watch:
        'c1 is stopped for an upgrade, and starts again 5 s later. In A the partitions are shared out anew each time: a rebalance. In B each consumer has a fixed id, and keeps its partitions.',
      try: 'c1 restarts. Does static membership spare c2 the rebalances?',
    },
    zh: {
      title: 'Kafka 静态成员：消费者重启',
      watch:
        'c1 停机升级，5 s 后重新启动。A 里每次都要重新分配分区，即再均衡。B 里每个消费者有固定的标识，分区一直归它。',
      try: 'c1 重启。用静态成员，c2 能免去再均衡吗？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Yes. The group keeps c1’s partition for it, so c2 is never interrupted. The price: c1’s orders wait until c1 is back.',
      zh: '能。消费者组替 c1 留着它的分区，c2 一次也没被打断。代价是 c1 的订单要等它回来。',
    },
    figures: [countOf('interruptions', 'kafka.revoke', { node: 'c2' }, 'c2 interrupted', 'c2 被打断'), delayP99],
    expect: ['interruptions = 0', 'before.interruptions > 0', 'delayP99Ms > before', noted('kafka.static')],
  },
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
    happens('stop', 2 * SECOND, { kind: 'stop', node: 'c1' }),
    happens('restart', 7 * SECOND, { kind: 'restart', node: 'c1' }),
  ],
  horizon: 22 * SECOND,
  opening: { time: 1800 * MILLISECOND, speed: 0.5, beside: { 'group.instance.id': '${HOSTNAME}' } },
});
