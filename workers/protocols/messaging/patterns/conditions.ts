import type { ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import { findNoBroker, nodesOf } from '../../shared/folds/conditions.ts';
import type { Config } from './state.ts';

const receiverDown: ConditionKind = {
  name: 'down',
  text: { en: 'down, and gets nothing', zh: '已停机，收不到任何消息' },
  label: { en: 'gets nothing', zh: '收不到消息' },
  settings: [],
};

export const patternsConditions: ConditionFinder = {
  on: [],
  find(worldView) {
    const nodes = nodesOf(worldView, 'patterns');
    if (nodes.length === 0) return [];
    const { receivers, broker } = worldView.config(nodes[0]!, 'patterns') as Config;
    const down = nodes.filter((node) => receivers.includes(node) && !worldView.isUp(node));
    return [
      ...findNoBroker(worldView, broker),
      ...down.map((node) => ({ kind: receiverDown, nodes: [node], args: {} })),
    ];
  },
};
