import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { countOf } from '../../../shared/scenarios/question.ts';
import { overdue } from '../figures.ts';
import { clusterScenario, queue } from './build.ts';

export const quorumQueue = clusterScenario({
  id: 'broker-quorum-queue',
  text: {
    en: {
      title: 'RabbitMQ: a quorum queue loses its leader',
      watch:
        'Three brokers each have a copy of one queue. The leader b1 crashes, and another broker takes over with every confirmed message.',
      try: 'b1 is down. Does the queue still work if b2 crashes too?',
    },
    zh: {
      title: 'RabbitMQ：仲裁队列失去领导者',
      watch: '三个节点各有一份队列副本。领导者 b1 崩溃后，另一个节点接手，已确认的消息一条不少。',
      try: 'b1 已经停机。如果 b2 也崩溃，队列还能用吗？',
    },
  },
  suggestion: {
    at: 3100 * MILLISECOND,
    do: [{ kind: 'crash', node: 'b2' }],
    answer: {
      en: 'No. One broker of three is no majority, so nothing more is confirmed, and {overdue} messages are left waiting.',
      zh: '不能。三个节点只剩一个，凑不够多数派，消息再也得不到确认，{overdue} 条只能一直等着。',
    },
    figures: [countOf('confirms', 'broker.confirm', 'Further confirms', '此后的确认'), overdue],
    expect: ['confirms = 0', 'before.confirms > 0', 'overdue > 1'],
  },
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
