import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

const at = (time: number) => ({ at: { time, done: 0, order: 0 } });

/** Kurose and Ross, sections 1.3.1 and 1.4: transmission, propagation, and store and forward. */
export const howLong: CourseLesson = {
  id: 'how-long',
  scenario: 'message-store-and-forward',
  title: { en: 'Delay: how long does a message take?', zh: '时延：一条消息要走多久？' },
  steps: [
    {
      when: at(6 * MILLISECOND),
      view: { kind: 'timing', nodes: ['A', 'R1'], alone: true },
      says: {
        en: 'Delay begins with transmission: the bits enter the link one by one.',
        zh: '总时延的第一部分是发送时延：比特要一个一个地进入链路。',
      },
    },
    {
      when: at(24 * MILLISECOND),
      says: {
        en: 'Then the last bit has to travel the distance: that is propagation.',
        zh: '第二部分是传播时延：最后一个比特还要走完全程。',
      },
    },
    {
      when: { note: 'store-and-forward.forward' },
      says: {
        en: 'More bandwidth shortens only the blue part: can you get below 10 ms?',
        zh: '增大带宽只能缩短蓝色部分：能把总时延降到 10 ms 以下吗？',
      },
    },
    {
      when: { note: 'store-and-forward.complete' },
      view: { kind: 'timing', alone: true },
      says: {
        en: 'A router stores the whole message before it forwards it, so three links take three times as long.',
        zh: '路由器先收完整条消息再转发（存储转发），三段链路就要三倍的时间。',
      },
    },
    {
      when: { note: 'store-and-forward.begin' },
      says: {
        en: 'Now the same bytes go as {packets} packets: when will the last one arrive?',
        zh: '现在把同样的字节分成 {packets} 个分组：最后一个何时到达？',
      },
      question: {
        choices: [
          { says: { en: 'Sooner', zh: '更早' }, facts: [{ kind: 'metric', name: 'delayRatio', to: 0.99 }] },
          {
            says: { en: 'At the same time', zh: '同时' },
            facts: [{ kind: 'metric', name: 'delayRatio', from: 0.999, to: 1.001 }],
          },
          { says: { en: 'Later', zh: '更晚' }, facts: [{ kind: 'metric', name: 'delayRatio', from: 1.01 }] },
        ],
        reveal: { note: 'store-and-forward.complete' },
        explains: {
          en: 'While a router forwards one packet, the next is arriving: the links work at the same time.',
          zh: '路由器转发一个分组时，下一个已经在接收了：几段链路同时工作。',
        },
      },
    },
    {
      says: {
        en: 'Move the sliders: when do packets save the most, and when almost nothing?',
        zh: '拖动滑块：分组什么时候最省时间，什么时候几乎不省？',
      },
    },
  ],
};
