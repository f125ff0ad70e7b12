import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { paxosScenario, retryParameters, twoAboveThree, twoProposers, wants } from './build.ts';

/**
 * One proposer gets its value chosen. A later proposer discovers that value, and must propose it instead of its own.
 */
export const round = paxosScenario({
  id: 'paxos-round',
  text: {
    en: {
      title: 'Paxos: one round chooses one value',
      watch:
        'S1 wants “tea”: it collects promises, then asks the acceptors to accept the value. A majority does, so tea is chosen. Later S2 wants “coffee”, but the choice can no longer change.',
      try: 'Step through the round. Then crash S1 before it has told anybody the outcome, and see which value S2 proposes.',
    },
    zh: {
      title: 'Paxos：一轮选定一个值',
      watch:
        'S1 想提议“tea”：它先收集承诺，再请求接受者接受这个值。多数派接受后，tea 就被选定。后来 S2 想提议“coffee”，但结果已无法改变。',
      try: '单步看完这一轮。然后在 S1 通知其他节点之前让它崩溃，看看 S2 会提议哪个值。',
    },
  },
  suggestion: {
    at: 160 * MILLISECOND,
    do: [{ kind: 'crash', node: 'S1' }],
    expect: [noted('paxos.adopt', { node: 'S2' })],
  },
  topology: twoAboveThree,
  processes: twoProposers(),
  workload: [wants(10 * MILLISECOND, 'S1', 'tea'), wants(600 * MILLISECOND, 'S2', 'coffee')],
  parameters: retryParameters,
  horizon: 3 * SECOND,
  opening: { time: 9 * MILLISECOND, speed: 0.02, select: 'S1' },
});
