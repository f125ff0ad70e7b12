import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** Keys choose partitions, and a partition has one reader in a group. */
export const partitions = kafkaScenario({
  id: 'broker-partitions',
  text: {
    en: {
      title: 'Kafka: keys pick partitions',
      watch:
        'The shop sends orders of five customers. The hash of the customer determines the partition, so each customer’s orders are read in the sequence in which they were sent. Two consumers of the group “billing” share the three partitions: c1 reads two of them, c2 reads one. No key hashes to P0, so it stays empty.',
      try: 'Follow the orders of one customer. Then run it again with six partitions: whose orders now go to another partition?',
    },
    zh: {
      title: 'Kafka：键决定分区',
      watch:
        '商店发送五位顾客的订单。顾客名的哈希决定分区，所以同一位顾客的订单保持先后顺序。billing 组的两个消费者分担三个分区：c1 读两个，c2 读一个。没有哪个键落到 P0，所以它一直是空的。',
      try: '跟踪一位顾客的订单。再把分区数改成六个重新运行：谁的订单换了分区？',
    },
  },
  suggestion: { set: { 'num.partitions': 6 }, expect: [noted('kafka.append', { partition: 'orders-5', key: 'ada' })] },
  producers: ['shop'],
  consumers: ['c1', 'c2'],
  config: {
    publishRate: 10,
    messageKeys: ['ada', 'ben', 'cho', 'dee', 'eve'],
    handling: [40 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: [
    'num.partitions',
    'messageKeys',
    'publishRate',
    'handling',
    'linger.ms',
    'batch.size',
    'partition.assignment.strategy',
  ],
  horizon: 10 * SECOND,
  opening: { time: 300 * MILLISECOND, speed: 0.05 },
});
