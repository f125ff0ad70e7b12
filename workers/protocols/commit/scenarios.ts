import type { Family } from '../../core/model/presentation/family.ts';
import { topics, variants } from './topics.ts';
import { count } from './scenarios/count.ts';
import { backup, blocked, refused, split, threePhase, twoPhase } from './scenarios/two-phase.ts';

export const family: Family = {
  id: 'commit',
  topics,
  variants,
  order: 7,
  name: { en: 'Atomic commit', zh: '原子提交' },
  question: { en: 'All or nothing, on every machine?', zh: '怎样让所有机器要么全做，要么全不做？' },
  scenarios: [twoPhase, refused, blocked, threePhase, backup, split, count],
};
