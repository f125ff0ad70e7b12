import type { ResultTeller } from '../../../core/model/result.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { State } from './state.ts';

const distanceTo = ({ labels }: State, node: string): number | null => tableGet(labels, node)?.distance ?? null;

export const dijkstraResult: ResultTeller<State> = (changed, without) => {
  // Below a routing protocol the search is not shown, and the routes are the result.
  const before = without.running.find(({ state }) => state.phase !== 'computed');
  if (!before) return null;
  const now = changed.running.find(({ node }) => node === before.node) ?? changed.running[0];
  if (now?.state.phase !== 'done') return { key: 'answer.search.unfinished', args: {} };
  const from = now.node;
  const moved = changed.worldView.nodes
    .map((to) => ({ to, now: distanceTo(now.state, to), before: distanceTo(before.state, to) }))
    .filter((each) => each.now !== each.before);
  const lost = moved.flatMap((each) => (each.now === null ? each.to : []));
  if (lost.length > 0) return { key: 'answer.route.none', args: { from, to: lost } };
  const [farthest] = moved.toSorted((a, b) => b.now! - a.now!);
  if (!farthest) return { key: 'answer.distance.same', args: { from } };
  return { key: 'answer.distance', args: { from, ...farthest, before: farthest.before ?? '∞' } };
};
