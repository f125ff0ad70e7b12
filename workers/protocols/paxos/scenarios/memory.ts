import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { defaultDirection } from '../../../core/model/topology.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { paxosScenario, retryParameters, twoAboveThree, twoProposers, wants } from './build.ts';

const far = { ...defaultDirection, latency: 60 * MILLISECOND };

/**
 * Shows why acceptors need a disk: S3 and S4 accept the value "tea", and S2 can learn that only from S4, which crashes.
 */
export const forgetful = paxosScenario({
  id: 'paxos-memory',
  text: {
    en: {
      title: 'Paxos: what an acceptor must not forget',
      watch:
        'S3 and S4 have accepted “tea”. S4 crashes and restarts with its disk intact. Only S4’s promise then tells S2 about tea, so S2 has to propose tea.',
      try: 'Play it once. Then let S4 lose its disk in the crash: now coffee is chosen as well.',
    },
    zh: {
      title: 'Paxos：接受者不能忘记什么',
      watch:
        'S3 和 S4 接受了“tea”，所以 tea 已被选定。S4 崩溃后重启，磁盘完好。接着 S2 询问 S4 和 S5，只从 S4 得知 tea，于是必须提议它。',
      try: '先播放一遍。再让 S4 崩溃时丢掉磁盘：这下 coffee 也被选定了。',
    },
  },
  suggestion: {
    at: 250 * MILLISECOND,
    without: ['crash'],
    do: [{ kind: 'crash', node: 'S4', disk: 'lost' }],
    expect: [noted('paxos.chosen', { value: 'coffee' })],
  },
  topology: {
    ...twoAboveThree,
    links: twoAboveThree.links.map((link) =>
      link.id === 'S1-S5' ? { ...link, directions: [far, far] as const } : link,
    ),
  },
  processes: twoProposers(),
  workload: [wants(10 * MILLISECOND, 'S1', 'tea'), wants(400 * MILLISECOND, 'S2', 'coffee')],
  interventions: [
    // The cuts keep S2 from hearing that "tea" was chosen, and from asking S3. Halfway, two would lie on each other.
    happens('alone', 5 * MILLISECOND, {
      kind: 'partition',
      cuts: [{ link: 'S1-S2' }, { link: 'S1-S5', position: 0.3 }, { link: 'S2-S3', position: 0.3 }],
    }),
    happens('apart', 151 * MILLISECOND, {
      kind: 'partition',
      cuts: [
        { link: 'S1-S3', position: 0.65 },
        { link: 'S1-S4', position: 0.65 },
      ],
    }),
    happens('crash', 250 * MILLISECOND, { kind: 'crash', node: 'S4' }),
    happens('back', 300 * MILLISECOND, { kind: 'restart', node: 'S4' }),
  ],
  parameters: retryParameters,
  horizon: 3 * SECOND,
  opening: { time: 240 * MILLISECOND, speed: 0.02, select: 'S4', paused: true },
});

/** S5 misses the decision, and learns it only when a later proposal finds the value that is already chosen. */
export const learner = paxosScenario({
  id: 'paxos-learner',
  text: {
    en: {
      title: 'Paxos: a learner missed the decision',
      watch:
        'Every node is also a learner. S2 and S5 are cut off while tea is chosen, and the news is not sent again. When the links are back, S2 proposes “water”, and finds out that tea has been chosen.',
      try: 'Before S2 proposes, select it and look at what it knows. Then let it propose another value: can any value other than tea be chosen?',
    },
    zh: {
      title: 'Paxos：学习者错过了决议',
      watch:
        '每个节点同时也是学习者。tea 被选定时，S2 和 S5 与其他节点断开，通知也不会重发。链路恢复后，S2 提议“water”，才发现 tea 早已被选定。',
      try: '在 S2 提议之前选中它，看它知道些什么。再让它提议另一个值：除了 tea，还有别的值能被选定吗？',
    },
  },
  suggestion: {
    label: { en: 'Propose “juice” at S2', zh: '让 S2 提议 juice' },
    at: 610 * MILLISECOND,
    do: [{ kind: 'request', node: 'S2', process: 'paxos', request: { kind: 'propose', value: 'juice' } }],
    expect: [
      noted('paxos.prepare', { value: 'juice' }),
      { kind: 'check', invariant: 'paxos.agreement', violated: false },
    ],
  },
  topology: twoAboveThree,
  processes: twoProposers(),
  workload: [wants(50 * MILLISECOND, 'S1', 'tea'), wants(700 * MILLISECOND, 'S2', 'water')],
  interventions: [
    happens('cut', 20 * MILLISECOND, {
      kind: 'partition',
      cuts: [{ link: 'S1-S2' }, { link: 'S1-S5' }, { link: 'S2-S3' }, { link: 'S2-S4' }],
    }),
    happens('heal', 600 * MILLISECOND, { kind: 'heal', links: ['S1-S2', 'S1-S5', 'S2-S3', 'S2-S4'] }),
  ],
  parameters: retryParameters,
  horizon: 3 * SECOND,
  opening: { time: 590 * MILLISECOND, speed: 0.02, select: 'S2' },
});
