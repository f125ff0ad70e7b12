import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** All links take 30 ms, so each phase has its time, whatever the sliders say. */
const at = (milliseconds: number) => ({ at: { time: milliseconds * MILLISECOND, done: 0, order: 0 } });

/** Why Paxos needs majorities: Lamport, "Paxos Made Simple" (2001), section 2.2. */
export const twoMajorities: CourseLesson = {
  id: 'two-majorities',
  scenario: 'paxos-majority',
  title: { en: 'Paxos: why a majority?', zh: 'Paxos：为什么要多数派？' },
  steps: [
    {
      when: at(55),
      view: { kind: 'majorities', alone: true },
      says: {
        en: 'In Paxos, the proposer P1 first has a majority promise to ignore all lower ballots.',
        zh: '在 Paxos 中，提议者 P1 先请多数派承诺：不再接受轮次更低的提案。',
      },
    },
    {
      when: at(110),
      says: {
        en: 'Then they accept its value X, and what a majority has accepted is chosen.',
        zh: '接着它们接受 P1 的值 X；一个值被多数派接受，就算选定了。',
      },
    },
    {
      when: at(215),
      says: {
        en: 'P1 has crashed, and P2, which wants Y, asks three acceptors: which value will it propose?',
        zh: 'P1 崩溃了；P2 想提议 Y，它询问三个接受者之后，会提议哪个值？',
      },
      question: {
        choices: [
          { says: 'X', facts: [{ kind: 'notes', note: 'paxos.adopt', slots: { value: 'X' }, from: 1 }] },
          { says: 'Y', facts: [{ kind: 'notes', note: 'paxos.ask', slots: { value: 'Y' }, from: 1 }] },
        ],
        reveal: at(275),
        explains: {
          en: 'S3 reports X with its promise, and a proposer must take over the newest reported value.',
          zh: 'S3 在承诺里报告了 X，而提议者必须沿用其中轮次最高的值。',
        },
      },
    },
    {
      when: at(305),
      says: {
        en: 'Whichever three it asks, one of them knows X, so X is chosen again.',
        zh: '不论问哪三个，其中总有一个知道 X，所以再次选定的还是 X。',
      },
    },
    {
      when: at(400),
      says: {
        en: 'Change how many acceptors are needed, so that both X and Y get chosen.',
        zh: '改变所需的接受者个数，让 X 和 Y 都被选定。',
      },
      task: {
        goal: [{ kind: 'check', invariant: 'paxos.chosen-stays', violated: true }],
        missed: [
          {
            en: 'The two groups still share an acceptor, which tells P2 of X.',
            zh: '两组接受者仍有共同的成员，它会把 X 告诉 P2。',
          },
        ],
        allow: [{ kind: 'setting', name: 'quorum' }],
        solution: { quorum: 2 },
      },
    },
    {
      says: {
        en: 'In short: a chosen value stays only while any two groups must share an acceptor.',
        zh: '小结：只有任意两组接受者必定相交，选定的值才不会改变。',
      },
    },
  ],
};
