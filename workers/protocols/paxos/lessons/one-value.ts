import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** A lesson on how Paxos chooses one value, following Lamport, "Paxos Made Simple" (2001), section 2.2. */
export const oneValue: CourseLesson = {
  id: 'one-value',
  scenario: 'paxos-round',
  title: { en: 'Paxos: can a chosen value change?', zh: 'Paxos：选定的值还能变吗？' },
  steps: [
    {
      view: { kind: 'majorities' },
      when: { note: 'paxos.prepare', after: 15 * MILLISECOND },
      says: {
        en: 'Paxos agrees on one value: the proposer S1 wants tea, and begins a numbered ballot.',
        zh: 'Paxos 要选定一个值：提议者 S1 想选 tea，于是发起带编号的一轮。',
      },
    },
    {
      when: { note: 'paxos.promise', after: 5 * MILLISECOND },
      says: {
        en: 'The acceptor {node} promises to accept nothing below ballot {ballot}.',
        zh: '接受者 {node} 承诺：不再接受低于第 {ballot} 轮的提案。',
      },
    },
    {
      when: { note: 'paxos.ask', after: 15 * MILLISECOND },
      says: {
        en: 'A majority has promised and reports no value, so {node} may propose its own.',
        zh: '多数派作出了承诺，又都没接受过别的值，所以 {node} 可以提议自己的值。',
      },
    },
    {
      when: { note: 'paxos.accept', slots: { node: 'S3' } },
      says: {
        en: 'A majority has accepted tea: crash one node, so that S2 never hears of it and starts a ballot.',
        zh: '多数派已接受 tea：让一个节点崩溃，使 S2 得不到消息，只好自己发起一轮。',
      },
      do: [{ kind: 'crash', node: 'S1' }],
      task: {
        goal: [{ kind: 'notes', note: 'paxos.prepare', slots: { node: 'S2' }, from: 1 }],
        missed: [
          {
            en: 'S2 starts no ballot. It starts one only if it is running and has not heard which value is chosen.',
            zh: 'S2 没有发起新的一轮。它还在运行，又不知道选定了哪个值，才会发起。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { note: 'paxos.prepare', slots: { node: 'S2' }, after: 15 * MILLISECOND },
      says: {
        en: 'S2 wants coffee, and starts the higher ballot {ballot}: which value will be chosen?',
        zh: 'S2 想选 coffee，发起了更高的第 {ballot} 轮：最后选定的是哪个值？',
      },
      question: {
        choices: [
          { says: 'coffee', facts: [{ kind: 'notes', note: 'paxos.chosen', slots: { value: 'coffee' }, from: 1 }] },
          { says: 'tea', facts: [{ kind: 'notes', note: 'paxos.chosen', slots: { value: 'tea' }, from: 1 }] },
        ],
        reveal: { note: 'paxos.chosen' },
        explains: {
          en: 'The promises report {value}, and a proposer must take over the newest reported value.',
          zh: '承诺里报告了 {value}，而提议者必须沿用其中轮次最高的值。',
        },
      },
    },
    {
      when: { note: 'paxos.learn' },
      says: {
        en: 'In short: any two majorities share an acceptor, so every later ballot finds the chosen value.',
        zh: '小结：任意两个多数派都有共同的接受者，所以后来的每一轮都会发现已选定的值。',
      },
    },
  ],
};
