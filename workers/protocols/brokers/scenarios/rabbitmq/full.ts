import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { rabbitScenario } from './build.ts';

/** More comes than is handled, and the queue holds five. */
export const fullQueue = rabbitScenario({
  id: 'broker-full-queue',
  text: {
    en: {
      title: 'RabbitMQ: a full queue drops or rejects',
      watch:
        'The worker handles 4 messages a second, but 10 arrive. The queue holds at most 5 waiting messages. Once it is full, A drops the oldest of these for each new one, and still confirms both. B refuses the new one, and the shop is told.',
      try: 'Compare which messages are handled in A and in B. Then double the prefetch: messages already delivered to the worker do not count towards the limit.',
    },
    zh: {
      title: 'RabbitMQ：队列满了，丢弃还是拒绝',
      watch:
        '消费者每秒处理 4 条消息，而每秒到来 10 条。队列最多容纳 5 条等待的消息。队列满后，A 每来一条新消息就丢弃其中最旧的一条，而且两条都会确认。B 拒收新消息，并告知商店。',
      try: '比较 A 和 B 中哪些消息得到处理。再把预取数加倍：已投递给消费者的消息不计入上限。',
    },
  },
  suggestion: { set: { prefetch: 4 }, expect: ['messagesHandled > before'] },
  producers: ['shop'],
  consumers: ['w1'],
  config: { messages: 40, publishRate: 10, handling: [250 * MILLISECOND], prefetch: 2, 'max-length': 5 },
  parameters: ['overflow', 'max-length', 'prefetch', 'publishRate'],
  horizon: 15 * SECOND,
  opening: { time: SECOND, speed: 0.1, beside: { overflow: 'reject-publish' } },
});
