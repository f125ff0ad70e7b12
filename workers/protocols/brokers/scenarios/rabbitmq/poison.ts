import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { deadLettersTo, queue, rabbitScenario } from './build.ts';

/** A message that nobody can handle comes back, until the queue has had enough of it. */
export const poison = rabbitScenario({
  id: 'broker-poison',
  text: {
    en: {
      title: 'RabbitMQ: a poison message is dead-lettered',
      watch:
        'No worker can handle message 4, and whoever gets it requeues it. It returns to the head of the queue and is delivered again at once, and its badge counts the deliveries. Once it exceeds the delivery limit, the quorum queue dead-letters it to invoices.dead.',
      try: 'Set the delivery limit to −1 (none) and see how much work one message causes. Then turn requeue off, so that the workers reject it.',
    },
    zh: {
      title: 'RabbitMQ：毒消息进入死信队列',
      watch:
        '没有消费者能处理消息 4，每次都把它放回队列。它回到队首并立刻再次投递，角标上的次数加一。超过投递上限之后，仲裁队列不再投递它，把它转入 invoices.dead。',
      try: '去掉投递上限（设为 −1），看一条消息会造成多少工作量。再关掉“把处理不了的消息放回队列”，让消费者直接拒绝它。',
    },
  },
  suggestion: { set: { 'delivery-limit': -1 }, expect: [noted('broker.reject', {}, { from: 20 })] },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: {
    definitions: {
      queues: [
        queue('invoices', { 'x-queue-type': 'quorum', ...deadLettersTo('invoices.dead') }),
        queue('invoices.dead'),
      ],
    },
    'delivery-limit': 3,
    consume: ['invoices'],
    poison: [4],
    messages: 16,
    publishRate: 5,
    handling: [250 * MILLISECOND],
    prefetch: 1,
  },
  parameters: ['delivery-limit', 'requeue', 'poison', 'prefetch'],
  horizon: 15 * SECOND,
  opening: { time: 600 * MILLISECOND, speed: 0.1 },
});
