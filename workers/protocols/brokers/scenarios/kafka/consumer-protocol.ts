import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { kafkaScenario } from './build.ts';

/** A slow member holds up a classic rebalance, but not one in the consumer protocol. */
export const consumerProtocol = kafkaScenario({
  id: 'broker-consumer-protocol',
  text: {
    en: {
      title: 'Kafka consumer protocol (KIP-848): the group keeps reading',
      watch:
        'c3 joins while the slow c2 is in the middle of a long batch. In A (classic) c1 gives up all its partitions, and nothing is assigned until c2 has rejoined. In B (group.protocol=consumer) the coordinator moves each partition by itself: c1 keeps reading, and releases one, which c3 gets with its next heartbeat.',
      try: 'Compare when c3 handles its first order. Which partition still has to wait for c2 in B?',
    },
    zh: {
      title: 'Kafka consumer 协议（KIP-848）：再均衡时全组不用停',
      watch:
        'c3 加入时，较慢的 c2 正在处理一大批消息。A（classic）里 c1 交出全部分区，c2 重新加入之前谁也分不到。B（group.protocol=consumer）里协调者逐个转移分区：c1 照常读取，只交出一个分区，c3 在下一次心跳时接手。',
      try: '比较两边的 c3 何时处理第一份订单。B 里还有哪个分区要等 c2？',
    },
  },
  suggestion: { at: 19.5 * SECOND, select: 'c3', expect: [noted('broker.handle', { node: 'c3' })] },
  producers: ['shop'],
  consumers: ['c1', 'c2', 'c3'],
  config: {
    'num.partitions': 6,
    publishRate: 6,
    messageKeys: ['ned', 'ben', 'eve', 'tom', 'dee', 'ada'],
    handling: [30 * MILLISECOND, 1800 * MILLISECOND, 30 * MILLISECOND],
    'group.initial.rebalance.delay.ms': 100,
  },
  parameters: ['group.protocol', 'max.poll.records', 'handling'],
  late: [['c3', 19_500 * MILLISECOND]],
  horizon: 55 * SECOND,
  opening: { time: 19_300 * MILLISECOND, speed: 0.5, beside: { 'group.protocol': 'consumer' } },
});
