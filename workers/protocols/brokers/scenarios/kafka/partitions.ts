import { MILLISECOND } from '../../../../core/model/time.ts';
import { countParameter } from '../../../shared/scenarios/builder.ts';
import { firstOf } from '../../../shared/scenarios/question.ts';
import { kafkaScenario } from './build.ts';

/** Keys choose partitions, and a partition has one reader in a group. */
export const partitions = kafkaScenario({
  id: 'broker-partitions',
  text: {
    en: {
      title: 'Kafka: keys pick partitions',
      watch:
        'Kafka splits the orders into three logs, the partitions P0 to P2. The hash of an order’s key, the customer’s name, picks one; no name picks P0. c1 reads two partitions, c2 one.',
      try: 'All of ada’s orders go to one partition. Is it still the same one with six partitions?',
    },
    zh: {
      title: 'Kafka：键决定分区',
      watch:
        'Kafka 把订单分成三份日志，即分区 P0 到 P2。订单的键是顾客名，由它的哈希值决定分区，没有哪个名字落到 P0。c1 读两个分区，c2 读一个。',
      try: 'ada 的订单都进同一个分区。改成六个分区后，还是原来那个吗？',
    },
  },
  suggestion: {
    label: { en: 'Use six partitions', zh: '改用六个分区' },
    set: { 'num.partitions': 6 },
    answer: {
      en: 'No, they go to P{partition} instead of P{before.partition}. The partition is the key’s hash modulo the number of partitions.',
      zh: '不是，它们进了 P{partition}，而不是 P{before.partition}。分区号等于键的哈希值对分区数取余。',
    },
    figures: [firstOf('partition', 'broker.publish', { key: 'ada', slot: 'index' }, 'Partition of ada', 'ada 的分区')],
    expect: ['partition != before'],
  },
  consumers: ['c1', 'c2'],
  config: {
    publishRate: 10,
    messageKeys: ['ada', 'ben', 'cho', 'dee', 'eve'],
    handling: [40 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: [
    'num.partitions',
    countParameter('consumers', 2, { protocol: 'kafka', config: 'consumers' }),
    'messageKeys',
    'publishRate',
    'handling',
    'linger.ms',
    'batch.size',
    'partition.assignment.strategy',
  ],
  opening: { time: 450 * MILLISECOND, speed: 0.05 },
});
