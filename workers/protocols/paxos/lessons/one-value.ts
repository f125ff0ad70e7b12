import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A lesson on how Paxos chooses one value, following Lamport, "Paxos Made Simple" (2001), section 2.2. */
export const oneValue: CourseLesson = {
  id: 'one-value',
  scenario: 'paxos-round',
  title: { en: 'Paxos: can a chosen value change?', zh: 'Paxos：选定的值还能变吗？' },
  steps: [
    {
      when: { note: 'paxos.prepare', after: 15 * MILLISECOND },
      says: {
        en: 'Paxos lets nodes agree on one value. S1 and S2 are proposers, which suggest values. The other three are acceptors, which vote. S1 wants “tea”, and begins a ballot: an attempt with a number.',
        zh: 'Paxos 让多个节点就一个值达成一致。S1 和 S2 是“提议者”，负责提出值。另外三个是“接受者”，负责表决。S1 想选“tea”，于是发起一轮带编号的“提案”。',
      },
    },
    {
      when: { note: 'paxos.promise', after: 5 * MILLISECOND },
      says: {
        en: '{node} promises to accept no ballot below number {ballot}. With a promise, an acceptor also reports any value that it has accepted before.',
        zh: '{node} 作出“承诺”：不再接受编号小于 {ballot} 的提案。如果它以前接受过某个值，也会随承诺一起告知。',
      },
    },
    {
      when: { note: 'paxos.ask', after: 15 * MILLISECOND },
      says: {
        en: '{node} has promises from a majority, {promises} of 3, and none reports a value. So it may ask the acceptors to accept its own value.',
        zh: '{node} 得到了多数派的承诺（3 个中的 {promises} 个），而且谁都没接受过别的值。于是它可以请大家接受自己的值。',
      },
    },
    {
      when: { note: 'paxos.accept', slots: { node: 'S3' } },
      says: {
        en: 'A majority has accepted “tea”: the value is chosen, but no node knows that yet. With one crash, make sure that S2 does not hear of it, and starts a ballot of its own.',
        zh: '多数派已经接受了“tea”，这个值就算“选定”了，只是还没有节点知道。让一个节点崩溃，使 S2 得不到消息，只好自己发起提案。',
      },
      do: [{ kind: 'crash', node: 'S1' }],
      task: {
        goal: [{ kind: 'notes', note: 'paxos.prepare', slots: { node: 'S2' }, from: 1 }],
        missed: [
          {
            en: 'S2 starts no ballot. It starts one only if it is running and has not heard which value is chosen.',
            zh: 'S2 没有发起提案。它还在运行，又不知道选定了哪个值，才会发起。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { note: 'paxos.prepare', slots: { node: 'S2' }, after: 15 * MILLISECOND },
      says: {
        en: 'S1 is down. S2 wants “coffee”, and starts ballot {ballot}, higher than that of S1. Which value will be chosen?',
        zh: 'S1 已经崩溃。S2 想选“coffee”，它的提案编号是 {ballot}，比 S1 的大。最后选定的是哪个值？',
      },
      question: {
        choices: [
          { says: 'coffee', facts: [{ kind: 'notes', note: 'paxos.chosen', slots: { value: 'coffee' }, from: 1 }] },
          { says: 'tea', facts: [{ kind: 'notes', note: 'paxos.chosen', slots: { value: 'tea' }, from: 1 }] },
        ],
        reveal: { note: 'paxos.chosen' },
        explains: {
          en: 'The promises report “{value}”, and a proposer must take over the reported value with the highest ballot.',
          zh: '承诺里带回了“{value}”。提议者必须沿用其中编号最大的那个值，不能用自己的。',
        },
      },
    },
    {
      when: { note: 'paxos.learn' },
      says: {
        en: 'In short: Paxos first collects promises from a majority, then has a majority accept. Any two majorities overlap, so every later ballot finds the chosen value and keeps it.',
        zh: '小结：Paxos 先向多数派要承诺，再请多数派接受。任意两个多数派必有交集，所以后来的提案总会发现已选定的值，并且沿用它。',
      },
    },
  ],
};
