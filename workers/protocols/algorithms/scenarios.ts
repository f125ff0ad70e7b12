import type { Family } from '../../core/model/presentation/family.ts';
import { scenariosIn } from '../shared/scenarios/expanded.ts';
import expanded from './scenarios/expanded.json' with { type: 'json' };
import { topics, variants } from './topics.ts';

export const family: Family = {
  id: 'algorithm',
  topics,
  variants,
  order: 11,
  name: { en: 'Textbook algorithms', zh: '经典算法' },
  question: { en: 'How does it work, line by line?', zh: '一行一行看，算法是怎么工作的？' },
  scenarios: scenariosIn(expanded),
};
