import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { rabbitScenario } from './build.ts';

/** Without a limit the slow worker gets every second message, and keeps them all waiting. */
export const prefetch = rabbitScenario({
  id: 'broker-prefetch',
  text: {
    en: {
      title: 'RabbitMQ: prefetch and a slow worker',
      watch:
        'w1 needs ten times as long as w2. In A nothing limits what a worker is sent, so half of all messages go to w1 and wait there while w2 is idle half of the time or more. In B each worker gets one at a time.',
      try: 'Raise the prefetch of B to 3: more messages wait at the slow w1, while w2 could have handled them.',
    },
    zh: {
      title: 'RabbitMQ：预取与慢消费者',
      watch:
        'w1 处理一条消息的时间是 w2 的十倍。A 不限制发给消费者的消息，一半的消息积压在 w1 那里，w2 却至少有一半时间闲着。B 每次只给每个消费者一条。',
      try: '把 B 的预取数提高到 3：更多消息等在慢的 w1 那里，而 w2 本来可以处理它们。',
    },
  },
  suggestion: { in: 'B', set: { prefetch: 3 }, expect: ['delayP99Ms > 1.5 * before'] },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: { messages: 40, publishRate: 20, handling: [500 * MILLISECOND, 50 * MILLISECOND] },
  parameters: ['prefetch', 'handling', 'publishRate'],
  horizon: 30 * SECOND,
  opening: { time: 1500 * MILLISECOND, speed: 0.1, beside: { prefetch: 1 } },
});
