import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A slow subscriber slows the publisher, fills a queue, or loses messages. */
export const slowSubscriber: CourseLesson = {
  id: 'slow-subscriber',
  scenario: 'message-slow-subscriber',
  title: { en: 'Publish/subscribe: who waits for the slowest?', zh: '发布订阅：谁来等最慢的那个？' },
  steps: [
    {
      when: { note: 'patterns.send', after: 3 * MILLISECOND },
      says: {
        en: 'In publish/subscribe, a sender does not address its receivers. The shop, the publisher, sends each order to “orders”, a broker: a node that passes messages on.',
        zh: '在发布订阅模式里，发送方不指定接收方。商店 shop 是“发布者”，它只把订单发给 orders。orders 是“代理”，负责转发消息。',
      },
    },
    {
      when: { note: 'patterns.pass', after: 3 * MILLISECOND },
      says: {
        en: 'The broker sends a copy to each subscriber: each node that has asked for orders. Here they are stock, mail and print.',
        zh: '代理给每个“订阅者”各发一份。订阅者就是登记过要接收订单的节点，这里是 stock、mail 和 print。',
      },
    },
    {
      when: { note: 'patterns.handle', slots: { node: 'print' } },
      says: {
        en: 'stock and mail need 10 ms for an order, print needs 78 ms. The shop has a new order every 20 ms, and publishes synchronously. When does the second order go out?',
        zh: '处理一个订单，stock 和 mail 要 10 ms，print 要 78 ms。商店每 20 ms 就有一个新订单，并且同步发布。第二个订单什么时候发出？',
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
          en: 'The slowest subscriber sets the pace for everybody, and the orders pile up at the shop. That is called back pressure.',
          zh: '最慢的订阅者决定了所有人的速度，订单只好积压在商店，这叫作“背压”。',
        },
      },
    },
    {
      when: { at: { time: 0, done: 0, order: 0 } },
      says: {
        en: 'Let the shop publish at least 95 orders in 2 s, and let print lose none in that time. Orders wait in a subscriber’s queue; what does not fit in is lost.',
        zh: '让商店在 2 秒内至少发布 95 个订单，而且这段时间里 print 一个也不丢。订单在订阅者的队列里排队，放不下的会丢失。',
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
        en: 'In short: publish/subscribe lets one message reach many receivers. If a subscriber stays too slow, the publisher must wait or messages are lost. A longer queue only puts that off.',
        zh: '小结：发布订阅让一条消息送达多个接收方。如果某个订阅者一直跟不上，要么发布者等它，要么丢消息；加长队列只能把问题往后推。',
      },
    },
  ],
};
