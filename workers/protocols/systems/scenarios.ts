import type { Family } from '../../core/model/presentation/family.ts';
import { scenariosIn } from '../shared/scenarios/expanded.ts';
import { checkout } from './scenarios/checkout.ts';
import expanded from './scenarios/expanded.json' with { type: 'json' };
import { topics, variants } from './topics.ts';

export const family: Family = {
  id: 'system',
  topics,
  variants,
  order: 10,
  name: { en: 'Whole systems', zh: '完整的系统' },
  question: { en: 'What happens to my system under load?', zh: '负载上来之后，我的系统会怎样？' },
  scenarios: [checkout, ...scenariosIn(expanded)],
};
