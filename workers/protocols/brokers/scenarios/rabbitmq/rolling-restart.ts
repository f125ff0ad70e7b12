import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { clusterScenario } from './build.ts';

const restartOf = (node: string, second: number) => [
  happens(`stop ${node}`, second * SECOND + 100 * MILLISECOND, { kind: 'stop', node }),
  happens(`start ${node}`, (second + 1) * SECOND, { kind: 'restart', node }),
];

/** Each broker is stopped and started in turn. */
export const rollingRestart = clusterScenario({
  id: 'broker-rabbitmq-rolling-restart',
  text: {
    en: {
      title: 'RabbitMQ rolling restart: one broker at a time',
      watch:
        'b1, b2 and b3 are stopped and started in turn. A stopping broker closes its connections, and hands the quorum queue over if it is the leader. The programs move on to the next broker. No message is lost, but the one that the worker has in hand is delivered again, and the shop resends what is unconfirmed.',
      try: 'Make the default queue type classic, and count the nacks while b1 is down. Then stop w1 gracefully: it finishes its message first.',
    },
    zh: {
      title: 'RabbitMQ 滚动重启：一次只停一个节点',
      watch:
        'b1、b2、b3 依次停止再启动。节点停止前会断开连接，如果它是领导者，还会交出仲裁队列；程序则改连下一个节点。消息一条不丢，但消费者手上的那一条会再投递一次，商店也会重发未确认的消息。',
      try: '把默认队列类型改为经典队列，数一数 b1 停机期间有多少 nack。再正常停止 w1：它会先处理完手上的消息。',
    },
  },
  suggestion: { set: { default_queue_type: 'classic' }, expect: ['messagesRefused >= 1'] },
  producers: ['shop'],
  consumers: ['w1'],
  config: {
    default_queue_type: 'quorum',
    messages: 32,
    publishRate: 4,
    handling: [200 * MILLISECOND],
    prefetch: 1,
    networkRecoveryInterval: 200 * MILLISECOND,
  },
  parameters: ['default_queue_type', 'networkRecoveryInterval', 'prefetch'],
  interventions: [...restartOf('b1', 2), ...restartOf('b2', 4), ...restartOf('b3', 6)],
  horizon: 20 * SECOND,
  opening: { time: 1800 * MILLISECOND, speed: 0.1 },
});
