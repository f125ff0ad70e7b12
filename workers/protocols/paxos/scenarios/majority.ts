import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { countParameter, happens } from '../../shared/scenarios/builder.ts';
import { lastOf, noted, violates } from '../../shared/scenarios/question.ts';
import { linksBetween, placed, serversOf } from '../../shared/scenarios/topology.ts';
import { paxosOn, paxosScenario, wants } from './build.ts';

const proposers = ['P1', 'P2'];
const acceptors = serversOf(5);

/** Two proposers ask from opposite ends of the acceptors, so their quorums share as few as they can. */
export const majority = paxosScenario({
  id: 'paxos-majority',
  text: {
    en: {
      title: 'Paxos: two majorities',
      watch:
        'P1 has three of five acceptors accept X, and crashes before it tells anybody. P2 wants Y, and asks three from the other end.',
      try: 'P2 ends up proposing X. Would it if two acceptors were enough?',
    },
    zh: {
      title: 'Paxos：两个多数派',
      watch: 'P1 让五个接受者中的三个接受了 X，还没通知别人就崩溃了。P2 想提议 Y，询问的是另一头的三个。',
      try: 'P2 最后提议的是 X。如果两个接受者就够，还会这样吗？',
    },
  },
  suggestion: {
    label: { en: 'Let two be enough', zh: '改为两个就够' },
    set: { quorum: 2 },
    answer: {
      en: 'No. Its two acceptors know nothing of X, so Y is chosen as well. Only majorities are sure to share an acceptor.',
      zh: '不会。它问的两个接受者都不知道 X，于是 Y 也被选定了。只有多数派之间才一定有共同的接受者。',
    },
    figures: [lastOf('proposed', 'paxos.chosen', { slot: 'value' }, 'P2 gets chosen', 'P2 选定的值')],
    expect: [violates('paxos.chosen-stays'), noted('paxos.chosen', { value: 'Y' }), 'before.proposed = X'],
  },
  topology: {
    nodes: placed(['P1', 250, 100], ['P2', 750, 100], ...acceptors.map((id, at) => [id, 100 + 200 * at, 450] as const)),
    links: [
      ...linksBetween(proposers, acceptors, { latency: 30 * MILLISECOND }),
      ...linksBetween(['P1'], ['P2'], { latency: 30 * MILLISECOND }),
    ],
  },
  processes: [
    paxosOn([...proposers, ...acceptors], {
      proposers,
      acceptors,
      quorum: 3,
      thrifty: true,
      timeout: 500 * MILLISECOND,
    }),
  ],
  workload: [wants(10 * MILLISECOND, 'P1', 'X'), wants(200 * MILLISECOND, 'P2', 'Y')],
  interventions: [happens('crash', 115 * MILLISECOND, { kind: 'crash', node: 'P1' })],
  parameters: [
    countParameter('acceptors', 5, { protocol: 'paxos', config: 'acceptors' }),
    { sets: [{ protocol: 'paxos', config: 'quorum' }], maximum: 9 },
  ],
  horizon: 2 * SECOND,
  opening: { time: 9 * MILLISECOND, speed: 0.02 },
});
