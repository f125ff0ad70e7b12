import type { Story } from '../../../core/model/presentation/story.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/**
 * Saltzer, Reed, Clark, "End-to-end arguments in system design" (1984): only the ends can tell, and a copy must do no
 * harm.
 */
export const didItArrive: Story = {
  id: 'did-it-arrive',
  scenario: 'message-receipt',
  order: 2,
  title: { en: 'Did my message arrive?', zh: '我的消息到了吗？' },
  steps: [
    {
      when: {
        time: 490 * MILLISECOND,
        note: 'patterns.send',
        after: 20 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'Message' }],
      },
      says: {
        en: '<n>Ann</n> sends <n>Ben</n> a message. She cannot see whether it arrives.',
        zh: '<n>Ann</n> 给 <n>Ben</n> 发了一条消息。她无法直接知道消息是否送达。',
      },
    },
    {
      when: { note: 'patterns.handle', after: 15 * MILLISECOND, facts: [{ kind: 'underway', message: 'Ack' }] },
      says: {
        en: 'It has arrived. <n>Ann</n> does not know that yet, so <n>Ben</n> sends a receipt.',
        zh: '消息到了。<n>Ann</n> 还不知道，所以 <n>Ben</n> 发回一张回执。',
      },
    },
    {
      when: { note: 'patterns.acknowledged' },
      says: {
        en: 'The receipt has arrived. Only now can <n>Ann</n> be sure.',
        zh: '回执到了。直到这时，<n>Ann</n> 才能确定。',
      },
    },
    {
      when: { note: 'patterns.send', after: 20 * MILLISECOND, facts: [{ kind: 'underway', message: 'Message' }] },
      says: {
        en: 'Make the next message disappear: drag it off its line, or click it and choose Drop.',
        zh: '让下一条消息消失：把它拖离线路，或者点它，再选“丢弃”。',
      },
      task: {
        until: [
          { kind: 'action', action: 'drop' },
          { kind: 'underway', message: 'Message', none: true },
        ],
        actions: [{ kind: 'drop-message', message: 'Message' }],
      },
    },
    {
      when: { note: 'patterns.again', after: 20 * MILLISECOND, facts: [{ kind: 'underway', message: 'Message' }] },
      says: {
        en: 'No receipt has come for {waited} ms, so <n>{node}</n> sends the message again.',
        zh: '{waited} ms 内没有等到回执，<n>{node}</n> 就把消息再发一次。',
      },
    },
    {
      when: { note: 'patterns.handle', after: 15 * MILLISECOND, facts: [{ kind: 'underway', message: 'Ack' }] },
      says: { en: 'This time it arrives. Now make the receipt disappear.', zh: '这次它到了。现在让回执消失。' },
      task: {
        until: [
          { kind: 'action', action: 'drop', times: 2 },
          { kind: 'underway', message: 'Ack', none: true },
        ],
        actions: [{ kind: 'drop-message', message: 'Ack' }],
      },
    },
    {
      when: { note: 'patterns.again', after: 20 * MILLISECOND, facts: [{ kind: 'underway', message: 'Message' }] },
      says: {
        en: 'To <n>{node}</n> it looks just as before: no receipt. So the same message goes out once more.',
        zh: '在 <n>{node}</n> 看来和刚才一样：没有回执。于是同一条消息又发了一次。',
      },
    },
    {
      when: { note: 'patterns.known' },
      says: {
        en: '<n>{node}</n> has it already. The message has a number, so he throws the copy away.',
        zh: '<n>{node}</n> 已经有这条消息了。消息带着编号，所以他把重复的那份丢掉。',
      },
    },
    {
      when: { note: 'patterns.acknowledged' },
      says: {
        en: 'Now a receipt arrives. With retries and discarded duplicates, each message is handled exactly once.',
        zh: '回执终于到了。没有回执就重发，重复的就丢弃：这样每条消息恰好处理一次。',
      },
    },
  ],
};
