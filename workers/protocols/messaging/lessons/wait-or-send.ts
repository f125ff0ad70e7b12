import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Stop-and-wait against a window of messages in flight. */
export const waitOrSend: CourseLesson = {
  id: 'wait-or-send',
  scenario: 'message-wait-or-send',
  title: { en: 'Sync vs async: wait, or keep sending?', zh: '同步与异步：等应答，还是继续发？' },
  steps: [
    {
      when: { note: 'patterns.send', after: 0.9 * MILLISECOND },
      says: {
        en: 'The truck sends five messages synchronously: after each it waits for the answer.',
        zh: '卡车同步发送五条消息：每发一条，都要等到应答。',
      },
    },
    {
      when: { note: 'patterns.blocked', slots: { waiting: 3 }, after: 5 * MILLISECOND },
      says: {
        en: 'The other messages are ready, but the truck is blocked: when will it send the second?',
        zh: '后面的消息已经准备好，卡车却被阻塞了：第二条何时发出？',
      },
      question: {
        choices: [
          {
            says: { en: 'As soon as the link is free', zh: '链路一空出来就发' },
            facts: [{ kind: 'notes', note: 'patterns.handle', to: 0 }],
          },
          {
            says: { en: 'When the first has arrived', zh: '第一条到达时' },
            facts: [
              { kind: 'notes', note: 'patterns.handle', from: 1 },
              { kind: 'notes', note: 'patterns.answered', to: 0 },
            ],
          },
          {
            says: { en: 'When the answer is back', zh: '应答回来时' },
            facts: [{ kind: 'notes', note: 'patterns.answered', from: 1 }],
          },
        ],
        reveal: { note: 'patterns.send', after: 3 * MILLISECOND },
        explains: {
          en: 'Only the answer tells the truck that the depot is done.',
          zh: '卡车只有收到应答，才知道仓库处理完了。',
        },
      },
    },
    {
      when: { note: 'patterns.handled', after: 3 * MILLISECOND },
      says: {
        en: 'Each message costs a whole round trip, about 20 ms, in which the link is mostly idle.',
        zh: '每条消息都要花一个往返时间（约 20 ms），链路大多闲着。',
      },
    },
    {
      when: { note: 'patterns.handled', slots: { number: 5 } },
      says: {
        en: 'Five messages have taken more than 90 ms, and the truck spent most of that time waiting, not sending.',
        zh: '五条消息用了 90 多毫秒，其中大部分时间发送方都在等待，没有发送。',
      },
    },
    {
      when: { at: { time: 0, done: 0, order: 0 } },
      says: {
        en: 'Have all five handled within 45 ms; the window limits the unanswered messages.',
        zh: '让五条消息在 45 ms 内处理完。“窗口”是最多允许几条消息没有应答。',
      },
      task: {
        goal: [{ kind: 'notes', note: 'patterns.handled', from: 5 }],
        deadline: 45 * MILLISECOND,
        missed: [
          {
            en: 'Messages handled within 45 ms: {count} of 5.',
            zh: '45 ms 内只处理完 {count} 条消息，需要 5 条。',
          },
        ],
        allow: [
          { kind: 'setting', name: 'manner' },
          { kind: 'setting', name: 'window' },
        ],
        solution: { manner: 'asynchronous' },
      },
    },
    {
      when: { note: 'patterns.answered', slots: { message: '5' } },
      says: {
        en: 'In short: an asynchronous sender fills the link, but must keep track of what is unanswered.',
        zh: '小结：异步发送方能把链路用满，但要自己记住哪些消息还没有应答。',
      },
    },
  ],
};
