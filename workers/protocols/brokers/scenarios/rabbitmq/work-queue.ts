import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { crashAndRestart } from '../../../shared/scenarios/builder.ts';
import { countOf } from '../../../shared/scenarios/question.ts';
import { lost } from '../figures.ts';
import { rabbitScenario } from './build.ts';

/** Two workers share a queue, and one of them crashes with messages that it has not acknowledged. */
export const workQueue = rabbitScenario({
  id: 'broker-work-queue',
  text: {
    en: {
      title: 'RabbitMQ: a worker crashes mid-task',
      watch:
        'Two workers share one queue. A delivered message keeps its place in the queue, drawn dashed, until the worker acknowledges it.',
      try: 'w1 crashes mid-task. Would its messages survive without acknowledgements?',
    },
    zh: {
      title: 'RabbitMQ：消费者处理到一半崩溃',
      watch: '两个消费者共用一个队列。消息投递之后仍占着队列里的位置，用虚线表示，直到消费者确认。',
      try: 'w1 处理到一半崩溃。如果不用确认，它手上的消息还保得住吗？',
    },
  },
  suggestion: {
    label: { en: 'Turn acknowledgements off', zh: '关闭消费确认' },
    // Without acknowledgements a prefetch limit has no effect, and would be warned of.
    set: { 'no-ack': true, prefetch: 0 },
    answer: {
      en: 'No. The broker forgets each message as it sends it, so {messagesLost} are lost. With acknowledgements they go back into the queue.',
      zh: '保不住。消息代理一发出消息就把它删掉，所以丢了 {messagesLost} 条。有确认时，这些消息会回到队列。',
    },
    figures: [lost, countOf('requeued', 'broker.return', 'Requeued', '放回队列')],
    expect: ['messagesLost > 1', 'requeued = 0', 'before.messagesLost = 0', 'before.requeued > 1'],
  },
  consumers: ['w1', 'w2'],
  config: { messages: 30, publishRate: 6, handling: [450 * MILLISECOND], prefetch: 3, heartbeat: SECOND },
  parameters: ['prefetch', 'heartbeat', 'handling', 'publishRate', 'no-ack'],
  interventions: crashAndRestart('w1', 2300 * MILLISECOND, 5 * SECOND),
  horizon: 20 * SECOND,
  opening: { time: 1900 * MILLISECOND, speed: 0.1 },
});
