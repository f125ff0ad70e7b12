import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens, noted } from '../../../shared/scenarios/builder.ts';
import { rabbitScenario } from './build.ts';

/** Two workers share a queue, and one of them crashes with messages that it has not acknowledged. */
export const workQueue = rabbitScenario({
  id: 'broker-work-queue',
  text: {
    en: {
      title: 'RabbitMQ: a worker crashes mid-task',
      watch:
        'Two workers share one queue. A delivered message keeps its place in the queue, drawn dashed, until the worker acknowledges it. Then w1 crashes: what will happen to its messages?',
      try: 'Watch w1 crash. Then let it lose power instead: nobody closes its connection, so the broker notices only when its heartbeats stop.',
    },
    zh: {
      title: 'RabbitMQ：消费者处理到一半崩溃',
      watch:
        '两个消费者共用队列 work。消费者拿到的消息在确认之前仍留在队列里，位置用虚线表示。随后 w1 崩溃：它尚未确认的消息会怎样？',
      try: '先看 w1 崩溃。再改为让它断电：没有人关闭连接，broker 要等心跳停止才会察觉。',
    },
  },
  suggestion: {
    at: 2300 * MILLISECOND,
    without: ['crash'],
    do: [{ kind: 'crash', node: 'w1', disk: 'synced' }],
    expect: [noted('rabbitmq.silent')],
  },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: { messages: 30, publishRate: 6, handling: [450 * MILLISECOND], prefetch: 3, heartbeat: SECOND },
  parameters: ['prefetch', 'heartbeat', 'handling', 'publishRate', 'no-ack'],
  interventions: [
    happens('crash', 2300 * MILLISECOND, { kind: 'crash', node: 'w1' }),
    happens('restart', 5 * SECOND, { kind: 'restart', node: 'w1' }),
  ],
  horizon: 20 * SECOND,
  opening: { time: 1900 * MILLISECOND, speed: 0.1 },
});
