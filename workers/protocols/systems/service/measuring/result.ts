import type { ResultDescriber, RunEnd } from '../../../../core/model/result.ts';
import { configOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import type { State } from '../state.ts';

/** The part of each instance that is ready for work. */
function listInstances({ running }: RunEnd<State>): string[] {
  return running.flatMap(({ state }) => (state.role !== 'balancer' && state.phase === 'ready' ? state.part : []));
}

export const serviceResult: ResultDescriber<State> = (changed, without) => {
  const [now, before] = [listInstances(changed), listInstances(without)];
  const count = (parts: readonly string[], part: string): number => parts.filter((each) => each === part).length;
  const { worldView } = changed;
  // A part that an edit has removed or renamed is not down.
  const parts = new Set(worldView.nodes.map((node) => configOf(service, worldView, node)?.part));
  const [only, other] = [...new Set(before)]
    .filter((part) => parts.has(part))
    .map((part) => ({ part, count: count(now, part), before: count(before, part) }))
    .filter((each) => each.count !== each.before);
  // A part without any instance states that as its condition, and of several parts none stands for the others.
  return only && !other && only.count > 0 ? { key: 'answer.instances', args: only } : null;
};
