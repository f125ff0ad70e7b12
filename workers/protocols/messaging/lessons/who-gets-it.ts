import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

const at = (time: number) => ({ at: { time, done: 0, order: 0 } });
const view = (more: { mark?: string; id?: string } = {}) => ({ kind: 'delivery', alone: true, ...more }) as const;

/** Three ways to address a message, and the price of flooding. */
export const whoGetsIt: CourseLesson = {
  id: 'who-gets-it',
  scenario: 'message-patterns',
  title: { en: 'Point to point, publish/subscribe, broadcast', zh: '点对点、发布/订阅与广播' },
  interventions: [{ id: 'cut', ...at(160 * MILLISECOND), do: { kind: 'cut', link: 'T-X' } }],
  steps: [
    {
      when: { note: 'patterns.send', slots: { node: 'S' }, after: 11 * MILLISECOND },
      view: view({ mark: 'S' }),
      says: {
        en: 'Point to point: the sender names the one receiver.',
        zh: '点对点：发送方指定一个接收方，只有它收到消息。',
      },
    },
    {
      when: { note: 'patterns.send', slots: { node: 'P' }, after: 10 * MILLISECOND },
      view: view({ mark: 'P' }),
      says: {
        en: 'Publish/subscribe: the publisher names only a topic.',
        zh: '发布/订阅：发布者只指定主题，并不知道谁在接收。',
      },
    },
    {
      when: at(71 * MILLISECOND),
      says: {
        en: 'The broker sends a copy to each subscriber of that topic.',
        zh: '消息代理给该主题的每个订阅者各发一份副本。',
      },
    },
    {
      when: { note: 'patterns.send', slots: { node: 'T' }, after: 11 * MILLISECOND },
      view: view({ mark: 'T' }),
      says: {
        en: 'In a broadcast by flooding, each node passes a new message to its other neighbours: how many copies in all?',
        zh: '泛洪广播：每个节点把新消息转发给其他邻居。一共会发出几份副本？',
      },
      question: {
        choices: [
          { says: { en: '4', zh: '4 份' }, facts: [{ kind: 'metric', name: 'all.messageCopies', to: 5 }] },
          { says: { en: '7', zh: '7 份' }, facts: [{ kind: 'metric', name: 'all.messageCopies', from: 6, to: 8 }] },
          { says: { en: '10', zh: '10 份' }, facts: [{ kind: 'metric', name: 'all.messageCopies', from: 9 }] },
        ],
        reveal: at(125 * MILLISECOND),
        explains: {
          en: 'Four from the sender, and two between each pair of neighbours.',
          zh: '发送方发出四份，每对相邻节点之间又各有两份。',
        },
      },
    },
    {
      when: at(150 * MILLISECOND),
      says: {
        en: 'The orange copies are wasted: their receivers had the message already.',
        zh: '橙色的副本是多余的：对方已经有这条消息了。',
      },
    },
    {
      when: at(370 * MILLISECOND),
      says: {
        en: 'They pay off when a link is cut: X gets the next message from a neighbour.',
        zh: '链路断开时，多余的副本就派上了用场：X 仍能从邻居收到消息。',
      },
    },
    {
      // These messages get through in one pattern after the others have failed.
      when: at(390 * MILLISECOND),
      view: view(),
      says: {
        en: 'Raise the loss: which pattern gets through longest, and why?',
        zh: '调高丢包率：哪种模式最后还能送达，为什么？',
      },
    },
  ],
};
