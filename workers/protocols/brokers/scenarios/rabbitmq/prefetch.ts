import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { rabbitScenario } from './build.ts';

/** Without a limit the slow worker gets every second message, and keeps them all waiting. */
export const prefetch = rabbitScenario({
  id: 'broker-prefetch',
  text: {
    en: {
      title: 'RabbitMQ: prefetch and a slow worker',
      watch:
        'w1 needs ten times as long as w2. In A nothing limits what a worker is sent, so half of all messages go to w1 and wait there while w2 has nothing to do. In B each worker gets one at a time.',
      try: 'Select w1 and set the prefetch to 3 while it runs. Then give the link to w1 a latency of 500 ms: with a prefetch of 1 a worker now waits for the network most of the time.',
    },
    zh: {
      title: 'RabbitMQ：预取与慢消费者',
      watch:
        'w1 处理一条消息的时间是 w2 的十倍。A 不限制发给消费者的消息，一半的消息积压在 w1 那里，w2 却无事可做。B 每次只给每个消费者一条。',
      try: '运行时选中 w1，把预取数改为 3。再把到 w1 的链路时延调到 500 ms：预取数为 1 时，消费者大部分时间都在等网络。',
    },
  },
  producers: ['shop'],
  consumers: ['w1', 'w2'],
  config: { messages: 40, publishRate: 20, handling: [500 * MILLISECOND, 50 * MILLISECOND] },
  parameters: ['prefetch', 'handling', 'publishRate'],
  horizon: 30 * SECOND,
  opening: { time: 1500 * MILLISECOND, speed: 0.1, beside: { prefetch: 1 } },
});
