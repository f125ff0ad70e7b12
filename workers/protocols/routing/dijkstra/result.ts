import type { ResultDescriber } from '../../../core/model/result.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { State } from './state.ts';

/** More changed distances are only counted. */
const OTHERS_NAMED = 5;

const distanceTo = ({ labels }: State, node: string): number | null => tableGet(labels, node)?.distance ?? null;

function pathTo(state: State, node: string): string[] {
  const [predecessor] = tableGet(state.labels, node)?.predecessors ?? [];
  return predecessor ? [...pathTo(state, predecessor.node), node] : [node];
}

export const dijkstraResult: ResultDescriber<State> = (changed, without) => {
  // Below a routing protocol the search is not shown, and the routes are the result.
  const [now, before] = [changed, without].map(({ running }) =>
    running.find(({ state }) => state.phase !== 'computed'),
  );
  if (!now) return before ? { key: 'answer.search.down', args: { node: before.node } } : null;
  if (now.state.phase !== 'done') return { key: 'answer.search.unfinished', args: {} };
  const from = now.state.source;
  // Distances from different nodes cannot be compared.
  const isNew = from !== before?.state.source;
  const moved = changed.worldView.nodes
    .map((to) => ({ to, now: distanceTo(now.state, to), before: before ? distanceTo(before.state, to) : null }))
    .filter((each) => isNew || each.now !== each.before);
  const lost = moved.flatMap((each) => (each.now === null ? each.to : []));
  // In either run: a repair shortens the long ways most.
  const longest = (each: (typeof moved)[number]): number => Math.max(each.now!, isNew ? 0 : (each.before ?? 0));
  const [farthest] = moved.filter((each) => each.now !== null).sort((a, b) => longest(b) - longest(a));
  // That a crashed node is out of reach says less than a longer way around it.
  if (farthest && !lost.some((node) => changed.worldView.isUp(node))) {
    const path = pathTo(now.state, farthest.to);
    const args = { from, ...farthest, before: farthest.before ?? '∞', path };
    if (isNew) return { key: 'answer.distance.farthest', args };
    const others = moved.flatMap(({ to }) => (to !== farthest.to && changed.worldView.isUp(to) ? to : []));
    const form = others.length === 0 ? null : others.length > OTHERS_NAMED ? 'many' : 'others';
    return { key: 'answer.distance.path', args: { ...args, form, others, more: others.length } };
  }
  if (lost.length > 0) return { key: 'answer.route.none', args: { from, to: lost } };
  return { key: 'answer.distance.same', args: { from }, comparesRuns: true };
};
