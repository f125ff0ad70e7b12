import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

const at = (time: number) => ({ at: { time, done: 0, order: 0 } });
const view = (more: { mark?: string; id?: string } = {}) => ({ kind: 'delivery', alone: true, ...more }) as const;

/** A slow receiver holds up a synchronous sender, or else fills its own queue. */
export const whoWaits: CourseLesson = {
  id: 'who-waits',
  scenario: 'message-who-waits',
  title: { en: 'Synchronous and asynchronous: who waits?', zh: '同步与异步：谁在等待？' },
  interventions: [
    {
      id: 'switch',
      ...at(395 * MILLISECOND),
      do: { kind: 'configure', process: 'patterns', set: { manner: 'asynchronous' } },
    },
  ],
  steps: [
    {
      when: at(35 * MILLISECOND),
      view: view({ mark: 'S' }),
      says: {
        en: 'A synchronous sender stands still until the answer is back.',
        zh: '同步通信：发送方发出消息后就停下，直到收到应答。',
      },
    },
    {
      when: at(60 * MILLISECOND),
      view: view({ mark: 'P' }),
      says: {
        en: 'Three of four subscribers are quick: how many must be done before the publisher goes on?',
        zh: '四个订阅者中有三个处理得很快：发布者要等几个处理完才能继续？',
      },
      question: {
        choices: [
          {
            says: { en: 'One', zh: '一个' },
            facts: [
              { kind: 'notes', note: 'patterns.handled', slots: { node: 'H' }, to: 0 },
              { kind: 'notes', note: 'patterns.handled', slots: { node: 'G' }, to: 0 },
              { kind: 'notes', note: 'patterns.pass', slots: { node: 'M' }, from: 1 },
            ],
          },
          {
            says: { en: 'Most of them', zh: '多数' },
            facts: [{ kind: 'notes', note: 'patterns.handled', slots: { node: 'H' }, to: 0 }],
          },
          {
            says: { en: 'All four', zh: '全部四个' },
            facts: [{ kind: 'notes', note: 'patterns.handled', slots: { node: 'H' }, from: 1 }],
          },
        ],
        reveal: at(370 * MILLISECOND),
        explains: {
          en: 'The broker answers only when the slowest subscriber has.',
          zh: '最慢的订阅者应答之后，消息代理才应答。',
        },
      },
    },
    {
      when: at(390 * MILLISECOND),
      view: view(),
      says: {
        en: 'In each pattern, a sender that waits is as slow as its slowest receiver.',
        zh: '只要发送方必须等待，它的速度就取决于最慢的接收方。',
      },
    },
    {
      when: at(810 * MILLISECOND),
      says: {
        en: 'Now they send asynchronously: no sender waits, but messages do.',
        zh: '改用异步通信后，发送方不再等待，消息在队列中排队。',
      },
    },
    {
      when: at(2030 * MILLISECOND),
      view: view({ id: 'P' }),
      says: {
        en: 'The slow subscriber’s queue fills up, and then it loses messages.',
        zh: '慢订阅者的队列排满之后，再来的消息就被丢弃。',
      },
    },
    {
      when: at(3030 * MILLISECOND),
      says: {
        en: 'Does a longer queue help for good, or only a faster subscriber?',
        zh: '拖动滑块：加长队列能解决问题吗？还是必须加快订阅者？',
      },
    },
  ],
};
