import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { clusterScenario, withOwnSettings } from './build.ts';

/** Programs on two nodes of a cluster, and their queue on the third. */
const cluster = clusterScenario({
  id: 'broker-rabbitmq-home-node',
  text: {
    en: {
      title: 'RabbitMQ cluster: a classic queue lives on one node',
      watch:
        'The shop is connected to b2 and the worker to b3, and b1 crashes. In A the queue is classic and lives on b1 alone: b2 and b3 stay up, yet the shop gets nacks and the worker nothing until b1 is back. In B it is a quorum queue, and after an election the work goes on.',
      try: 'Crash b2 instead. Does the classic queue mind?',
    },
    zh: {
      title: 'RabbitMQ 集群：经典队列只在一个节点上',
      watch:
        'shop 连接 b2，w1 连接 b3，崩溃的是 b1。A 中的经典队列只存在于 b1：b2 和 b3 都正常，shop 却不断收到 nack，w1 也要等 b1 恢复才有消息。B 中是仲裁队列，选出新的领导者后照常工作。',
      try: '改为让 b2 崩溃。经典队列会受影响吗？',
    },
  },
  suggestion: {
    at: 2100 * MILLISECOND,
    without: ['crash', 'restart'],
    do: [{ kind: 'crash', node: 'b2' }],
    expect: ['messagesRefused = 0'],
  },
  producers: ['shop'],
  consumers: ['w1'],
  config: { messages: 24, publishRate: 4, handling: [300 * MILLISECOND], prefetch: 1 },
  parameters: ['default_queue_type', 'confirms', 'prefetch'],
  interventions: [
    happens('crash', 2100 * MILLISECOND, { kind: 'crash', node: 'b1' }),
    happens('restart', 5100 * MILLISECOND, { kind: 'restart', node: 'b1' }),
  ],
  horizon: 20 * SECOND,
  opening: { time: 1700 * MILLISECOND, speed: 0.1, beside: { default_queue_type: 'quorum' } },
});

export const homeNode = withOwnSettings(cluster, [
  ['shop', { addresses: ['b2', 'b3'] }],
  ['w1', { addresses: ['b3', 'b2'] }],
]);
