import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { violates } from '../../shared/scenarios/builder.ts';
import { meshOf, nodesOf } from '../../shared/scenarios/topology.ts';
import { commitScenario } from './build.ts';

const managers = ['R1', 'R2', 'R3'];
const nodes = ['TM', ...managers];

/**
 * As Gray and Lamport specify it: managers begin by themselves, say nothing when they abort, and a message may be read
 * at any later time.
 */
export const count = commitScenario({
  id: 'commit-count',
  text: {
    en: {
      title: 'Two-phase commit: model checking every order',
      watch:
        'Two-phase commit as Gray and Lamport specify it. “Try every order” (⋯) visits every state that it can reach.',
      try: 'Turn off the rule that only a yes from everybody commits, and try every order: how few steps does it take to go wrong?',
    },
    zh: {
      title: '两阶段提交：用模型检测穷举所有顺序',
      watch: '按 Gray 和 Lamport 的规约实现的两阶段提交。“穷举所有顺序”（⋯）会访问它能到达的每一个状态。',
      try: '关掉“全体赞成才提交”这条规则，然后穷举所有顺序：最少几步就会出错？',
    },
  },
  suggestion: { bugs: ['commit-without-all'], open: 'explore', expect: [violates('commit.all-voted')] },
  topology: { nodes: nodesOf(nodes), links: meshOf(nodes) },
  processes: [
    { protocol: 'commit', nodes, config: { coordinator: 'TM', managers, told: false, refusals: false, silence: 0 } },
  ],
  parameters: [
    {
      name: 'managers',
      type: 'integer',
      minimum: 1,
      maximum: 9,
      default: managers.length,
      sets: [],
      counts: { protocol: 'commit', config: 'managers' },
    },
  ],
  workload: [],
  allows: { duplicates: 'any' },
  horizon: SECOND,
  opening: { time: MILLISECOND, speed: 0.01 },
});
