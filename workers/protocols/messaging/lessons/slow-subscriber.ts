import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A slow subscriber slows the publisher, fills a queue, or loses messages. */
export const slowSubscriber: CourseLesson = {
  id: 'slow-subscriber',
  scenario: 'message-slow-subscriber',
  title: { en: 'Publish/subscribe: who waits for the slowest?', zh: '发布/订阅：谁来等最慢的那个？' },
  steps: [
    {
      when: { note: 'patterns.send', after: 3 * MILLISECOND },
      view: { kind: 'delivery', alone: true },
      says: {
        en: 'In publish/subscribe, the shop sends each order only to a broker.',
        zh: '在发布/订阅模式里，商店只把订单发给消息代理。',
      },
    },
    {
      when: { note: 'patterns.pass', after: 3 * MILLISECOND },
      says: {
        en: 'The broker sends a copy to each subscriber: stock, mail and print.',
        zh: '消息代理给库存、邮件和打印这三个订阅者各发一份副本。',
      },
    },
    {
      when: { note: 'patterns.handle', slots: { node: 'print' } },
      says: {
        en: 'The shop has an order every 20 ms, and publishes synchronously: when does the second go out?',
        zh: '商店每 20 ms 有一个新订单，并且同步发布：第二个订单何时发出？',
      },
      question: {
        choices: [
          {
            says: { en: 'After 20 ms', zh: '20 ms 之后' },
            facts: [{ kind: 'notes', note: 'patterns.handled', to: 0 }],
          },
          {
            says: { en: 'When two subscribers are done', zh: '两个订阅者处理完之后' },
            facts: [{ kind: 'notes', note: 'patterns.handled', from: 2, to: 2 }],
          },
          {
            says: { en: 'When all three are done', zh: '三个都处理完之后' },
            facts: [{ kind: 'notes', note: 'patterns.handled', from: 3 }],
          },
        ],
        reveal: { note: 'patterns.send', after: 3 * MILLISECOND },
        explains: {
          en: 'The slowest subscriber sets the pace for everybody: that is back pressure.',
          zh: '整体速度取决于最慢的订阅者，这叫作“背压”。',
        },
      },
    },
    {
      when: { at: { time: 0, done: 0, order: 0 } },
      says: {
        en: 'Let the shop publish at least 95 orders in 2 s, and let print lose none.',
        zh: '让商店在 2 s 内至少发布 95 个订单，而且打印服务一个也不丢。',
      },
      task: {
        goal: [
          { kind: 'notes', note: 'patterns.send', from: 95 },
          { kind: 'notes', note: 'patterns.full', to: 0 },
        ],
        missed: [
          {
            en: 'Orders published in 2 s: {count}, of the 95 needed.',
            zh: '2 s 内只发布了 {count} 个订单，需要 95 个。',
          },
          {
            en: 'Orders that found a queue full: {count}.',
            zh: '有 {count} 个订单遇到了已满的队列。',
          },
        ],
        allow: [
          { kind: 'setting', name: 'manner' },
          { kind: 'setting', name: 'room', max: 100 },
        ],
        solution: { manner: 'asynchronous', room: 100 },
      },
    },
    {
      when: { note: 'patterns.pass', slots: { message: '3' }, after: 3 * MILLISECOND },
      says: {
        en: 'In short: with a slow subscriber, the publisher waits or messages are lost; a queue only puts that off.',
        zh: '小结：订阅者跟不上时，要么发布者等待，要么丢消息；队列只能把问题推迟。',
      },
    },
  ],
};
