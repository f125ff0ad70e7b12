import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** Saltzer, Reed and Clark, "End-to-end arguments in system design" (1984). */
export const didItArrive: CourseLesson = {
  id: 'did-it-arrive',
  scenario: 'message-receipt',
  title: { en: 'Acknowledgements: did my message arrive?', zh: '确认：我的消息到了吗？' },
  steps: [
    {
      when: { time: 490 * MILLISECOND, note: 'patterns.send', after: 20 * MILLISECOND },
      says: {
        en: 'Without acknowledgements, Ann cannot see whether her message reaches Ben.',
        zh: '没有确认，Ann 就无从知道消息是否到了 Ben 那里。',
      },
    },
    {
      when: { note: 'patterns.handle', after: 15 * MILLISECOND },
      says: {
        en: 'It has arrived. Ann does not know that yet, so Ben sends an acknowledgement: a receipt.',
        zh: '消息到了。Ann 还不知道，所以 Ben 发回一个“确认”。',
      },
    },
    {
      when: { note: 'patterns.acknowledged' },
      says: {
        en: 'The receipt has arrived. Only now can Ann be sure.',
        zh: '确认到了。直到这时，Ann 才知道消息已经送达。',
      },
    },
    {
      when: { note: 'patterns.send', after: 20 * MILLISECOND },
      says: { en: 'Make Ann send this message a second time.', zh: '想办法让 Ann 把这条消息再发一次。' },
      do: [{ kind: 'drop-message', message: 'Message' }],
      task: {
        goal: [{ kind: 'notes', note: 'patterns.again', slots: { message: '3' }, from: 1 }],
        missed: [
          {
            en: 'Ann does not send this message again. She does so only if no receipt comes for it.',
            zh: 'Ann 没有重传这条消息。收不到它的确认，她才会重传。',
          },
        ],
        allow: [{ kind: 'action', action: 'drop', max: 1 }],
      },
    },
    {
      when: { note: 'patterns.again', after: 20 * MILLISECOND },
      says: {
        en: 'The message was lost. No receipt has come for {waited} ms, so {node} sends it again: a retry.',
        zh: '消息丢了。{waited} ms 内没有等到确认，{node} 就再发一次，这叫“重传”。',
      },
    },
    {
      when: { note: 'patterns.handle', after: 15 * MILLISECOND },
      says: {
        en: 'This time it arrives. Now make Ben receive the same message twice.',
        zh: '这次它到了。现在让 Ben 两次收到同一条消息。',
      },
      do: [{ kind: 'drop-message', message: 'Ack' }],
      task: {
        goal: [{ kind: 'notes', note: 'patterns.known', from: 1 }],
        missed: [
          {
            en: 'Ben gets no message twice. For that, a message must arrive, and Ann must not hear of it.',
            zh: 'Ben 没有收到重复的消息。消息到了，Ann 却不知道，才会重复。',
          },
        ],
        allow: [{ kind: 'action', action: 'drop', max: 1 }],
      },
    },
    {
      when: { note: 'patterns.again', after: 20 * MILLISECOND },
      says: {
        en: 'The receipt was lost. To {node} that looks just as before, so the message goes out once more. What does Ben do with it?',
        zh: '确认丢了。在 {node} 看来，这和刚才没有区别，于是消息又发了一次。Ben 会怎么处理？',
      },
      question: {
        choices: [
          {
            says: { en: 'He handles it again', zh: '再处理一遍' },
            facts: [{ kind: 'notes', note: 'patterns.handle', from: 1 }],
          },
          {
            says: { en: 'He throws it away', zh: '直接丢掉' },
            facts: [{ kind: 'notes', note: 'patterns.known', from: 1 }],
          },
        ],
        reveal: { note: 'patterns.known' },
        explains: {
          en: 'The message has a number, and Ben remembers the numbers that he has seen.',
          zh: '消息带着编号，而 Ben 记得哪些编号已经见过。',
        },
      },
    },
    {
      says: {
        en: '{node} discards the duplicate, but acknowledges it: otherwise Ann would send it yet again.',
        zh: '{node} 丢掉重复的消息，但仍然发确认，否则 Ann 还会再发。',
      },
    },
    {
      when: { note: 'patterns.acknowledged' },
      says: {
        en: 'In short: retries, with duplicates discarded, handle a message exactly once if any copy arrives.',
        zh: '小结：重传加上去重，只要有一份副本到达，消息就恰好被处理一次。',
      },
    },
  ],
};
