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
        en: 'A truck has five messages for its depot. It sends synchronously: after each message it waits for the answer. An asynchronous sender would not wait.',
        zh: '卡车有五条消息要发给仓库。它用的是同步方式：每发一条，都要等到应答。异步方式则不用等。',
      },
    },
    {
      when: { note: 'patterns.blocked', slots: { waiting: 3 }, after: 5 * MILLISECOND },
      says: {
        en: 'The other messages are ready, but the truck is blocked: it can only wait. When will it send the second message?',
        zh: '后面的消息已经准备好，卡车却被“阻塞”了，只能干等。第二条消息什么时候发出？',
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
        en: 'While an answer travels back, no message travels forward. The time from sending to the answer is the round trip, about 20 ms here.',
        zh: '应答往回走的时候，没有消息往前走。从发出到收到应答的时间叫“往返时间”，这里约 20 ms。',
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
        en: 'Have all five messages handled within 45 ms. The window is the number of messages that an asynchronous sender may have unanswered.',
        zh: '让五条消息在 45 ms 内全部处理完。“窗口”是指异步发送方最多可以有几条消息还没得到应答。',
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
        en: 'In short: a synchronous sender knows before each message that the last one is done, and pays a round trip for each message. An asynchronous sender fills the link, but must keep track of what is unanswered.',
        zh: '小结：同步发送方每次发送前都知道上一条已处理完，代价是每条消息都要等一个往返；异步发送方能把链路用满，但要自己记住哪些消息还没有应答。',
      },
    },
  ],
};
