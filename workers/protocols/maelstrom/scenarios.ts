import type { Family } from '../../core/model/presentation/family.ts';
import { scenariosIn } from '../shared/scenarios/expanded.ts';
import expanded from './scenarios/expanded.json' with { type: 'json' };
import { topics, variants } from './topics.ts';

export const family: Family = {
  id: 'maelstrom',
  topics,
  variants,
  order: 12,
  name: { en: 'Maelstrom', zh: 'Maelstrom 测试' },
  question: { en: 'Does my node pass the test?', zh: '我写的节点能通过测试吗？' },
  scenarios: scenariosIn(expanded),
};
