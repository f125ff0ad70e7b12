import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** The controllers' quorum does not depend on the brokers. */
export const controllers = kafkaScenario({
  id: 'broker-controllers',
  text: {
    en: {
      title: 'Kafka dedicated controllers: the last broker goes on',
      watch:
        'k1, k2 and k3 are controllers and hold no partition. Two of the three brokers crash. Had the brokers been the controllers too, their quorum would be gone, and nobody could choose a leader. Here k1 fences both, and b3 leads the partition alone (min.insync.replicas=1).',
      try: 'Crash k1 and k2 before the brokers crash. Orders go on at first: when do they stop?',
    },
    zh: {
      title: 'Kafka 独立控制器：只剩一个 broker 也能继续',
      watch:
        'k1、k2、k3 是控制器，不保存分区。三个 broker 里有两个崩溃了。如果控制器由 broker 兼任，此时已凑不够多数，选不出领导者。这里 k1 隔离了这两个 broker，分区由 b3 独自领导（min.insync.replicas=1）。',
      try: '在 broker 崩溃之前先让 k1 和 k2 崩溃。订单起初不受影响，到什么时候才停下？',
    },
  },
  suggestion: {
    at: 4800 * MILLISECOND,
    do: [
      { kind: 'crash', node: 'k1' },
      { kind: 'crash', node: 'k2' },
    ],
    expect: ['state = stalled'],
  },
  producers: ['shop'],
  consumers: ['c1'],
  controllers: ['k1', 'k2', 'k3'],
  config: {
    'num.partitions': 1,
    'min.insync.replicas': 1,
    publishRate: 5,
    handling: [10 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['min.insync.replicas', 'broker.session.timeout.ms', 'acks'],
  interventions: [
    happens('b1 dies', 5 * SECOND, { kind: 'crash', node: 'b1' }),
    happens('b2 dies', 5.5 * SECOND, { kind: 'crash', node: 'b2' }),
  ],
  horizon: 25 * SECOND,
  opening: { time: 4800 * MILLISECOND, speed: 0.5 },
});
