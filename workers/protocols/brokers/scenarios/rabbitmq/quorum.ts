import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { clusterScenario, queue } from './build.ts';

export const quorumQueue = clusterScenario({
  id: 'broker-quorum-queue',
  text: {
    en: {
      title: 'RabbitMQ: a quorum queue loses its leader',
      watch:
        'Three brokers have a copy of one queue. The shop gets a publisher confirm only after two of them have stored its message; a follower shows it when it learns of the commit. The leader b1 crashes and stays down. Another broker takes over, with every message that was confirmed.',
      try: 'Crash a second broker as well. Why does the shop get no more confirms, although one copy is left?',
    },
    zh: {
      title: 'RabbitMQ：仲裁队列失去领导者',
      watch:
        '三个节点各有一份队列 work 的副本。消息写入其中两个节点后，商店才收到确认；跟随者得知已提交后才显示这条消息。领导者 b1 崩溃后不再恢复，另一个节点接手，已确认的消息一条不少。',
      try: '再让第二个节点崩溃。明明还有一份副本，为什么商店收不到确认了？',
    },
  },
  suggestion: { at: 3100 * MILLISECOND, do: [{ kind: 'crash', node: 'b2' }], expect: ['messagesConfirmed < before'] },
  producers: ['shop'],
  consumers: ['w1'],
  config: {
    definitions: { queues: [queue('work', { 'x-queue-type': 'quorum' })] },
    messages: 30,
    publishRate: 8,
    handling: [150 * MILLISECOND],
    prefetch: 2,
    networkRecoveryInterval: 100 * MILLISECOND,
    heartbeat: SECOND,
  },
  parameters: ['publishRate', 'prefetch', 'handling', 'confirms'],
  interventions: [happens('crash', 2300 * MILLISECOND, { kind: 'crash', node: 'b1' })],
  horizon: 30 * SECOND,
  opening: { time: 1900 * MILLISECOND, speed: 0.1 },
});
