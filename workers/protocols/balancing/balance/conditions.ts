import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import { findAtBalancer, rotationNotes } from './balancer/conditions.ts';
import { stateAt } from './world-view.ts';

const allBusy: ConditionKind = {
  name: 'all-busy',
  text: { en: 'requests wait, and no worker is free', zh: '请求在排队，没有空闲的工作线程' },
  label: { en: 'no free worker', zh: '没有空闲线程' },
  settings: ['workers'],
  mustLast: true,
};

export const balanceConditions: ConditionFinder = {
  on: rotationNotes,
  isSampled: true,
  find(worldView) {
    const reachedFrom = reachableNodes(worldView);
    return worldView.nodes.flatMap((node): Condition[] => {
      const state = worldView.isPaused(node) ? undefined : stateAt(worldView, node);
      if (state?.role === 'balancer') return findAtBalancer(worldView, node, state, reachedFrom(node));
      const isBusy = state?.role === 'server' && state.waiting.size > 0 && state.serving.length >= state.workers;
      return isBusy ? [{ kind: allBusy, nodes: [node], args: {} }] : [];
    });
  },
};
