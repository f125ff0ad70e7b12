import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import { count } from './scenarios/count.ts';
import { majority } from './scenarios/majority.ts';
import { forgetful, learner } from './scenarios/memory.ts';
import { besideRaft, chaos, failover, gap, multi } from './scenarios/multi.ts';
import { round } from './scenarios/round.ts';
import { backOff, distinguished, twoProposersNoDecision } from './scenarios/two-proposers.ts';
import { amnesia, viewChaos, viewChange } from './scenarios/viewstamped.ts';

export const family: Family = {
  id: 'paxos',
  topics,
  variants,
  order: 4,
  name: { en: 'Paxos', zh: 'Paxos 共识' },
  question: { en: 'How do several proposers agree on one value?', zh: '几方同时提议，怎样只定下一个值？' },
  scenarios: [
    round,
    majority,
    twoProposersNoDecision,
    backOff,
    distinguished,
    forgetful,
    learner,
    multi,
    gap,
    failover,
    besideRaft,
    chaos,
    viewChange,
    amnesia,
    viewChaos,
    count,
  ],
};
