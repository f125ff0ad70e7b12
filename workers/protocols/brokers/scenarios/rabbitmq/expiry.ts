import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { deadLettersTo, queue, rabbitScenario } from './build.ts';

/** Messages with different lifetimes in one queue: only the head expires. */
export const expiry = rabbitScenario({
  id: 'broker-expiry',
  text: {
    en: {
      title: 'RabbitMQ TTL: expired, and still in the queue',
      watch:
        'Odd-numbered messages expire after 3 s, even-numbered ones after 300 ms. Yet message 6 stays in the queue for a second after it has expired: the broker checks only the head of the queue, and message 5 is still ahead of it. Expired messages go to orders.late.',
      try: 'Give all messages the same expiration, and each is removed on time. For different lifetimes, use a queue for each.',
    },
    zh: {
      title: 'RabbitMQ TTL：过期了还留在队列里',
      watch:
        '奇数号消息 3 s 后过期，偶数号消息 300 ms 后过期。但消息 6 过期之后还在队列里留了一秒：broker 只检查队首，而消息 5 还排在它前面。过期的消息进入 orders.late。',
      try: '给所有消息设同样的有效期，它们就都能按时移出队列。需要不同的有效期时，请各用一个队列。',
    },
  },
  suggestion: {
    label: { en: 'Let all expire after 300 ms', zh: '全部改为 300 ms 过期' },
    set: { expiration: [300 * MILLISECOND] },
    expect: [noted('rabbitmq.dead-letter', {}, { from: 8 })],
  },
  producers: ['shop'],
  consumers: ['w1'],
  config: {
    definitions: { queues: [queue('orders', deadLettersTo('orders.late')), queue('orders.late')] },
    consume: ['orders'],
    messages: 12,
    publishRate: 10,
    expiration: [3 * SECOND, 300 * MILLISECOND],
    handling: [900 * MILLISECOND],
    prefetch: 1,
  },
  parameters: ['expiration', 'message-ttl', 'prefetch', 'handling'],
  horizon: 15 * SECOND,
  opening: { time: 600 * MILLISECOND, speed: 0.1 },
});
