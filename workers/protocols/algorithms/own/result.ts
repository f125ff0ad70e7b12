import type { ResultDescriber } from '../../../core/model/result.ts';
import type { ProcessView } from '../../../core/model/presentation/process-view.ts';
import { nodesInRole, describeHolder } from '../../shared/results.ts';

const NOTHING = '–';

function textOf({ says, table = [], arrows = [], role }: ProcessView): string {
  const pointed = arrows.filter(({ to }) => to.length > 0).map(({ name, to }) => `${name} → ${to.join(', ')}`);
  const drawn = [says?.args?.['text'] ?? [], table.map(({ heading, value }) => `${heading} ${value}`), pointed].flat();
  return drawn.join('; ') || (role?.replace(/^own-/, '') ?? NOTHING);
}

/** An algorithm declares its result by what it draws: roles, labels, tables and arrows. */
export const ownResult: ResultDescriber = (changed, without) => {
  const [leaders, before] = [nodesInRole(changed, 'own-leader'), nodesInRole(without, 'own-leader')];
  const leader = describeHolder('leader', leaders, before);
  if (leaders.join() !== before.join()) return leader;
  const pairs = changed.running.map(({ node, view }) => ({
    node,
    view,
    was: without.running.find((other) => other.node === node)?.view ?? view,
  }));
  const unfinished = pairs.filter(({ view, was }) => was.role === 'own-done' && view.role !== was.role);
  if (unfinished.length > 0) {
    return { key: 'answer.nodes.unfinished', args: { nodes: unfinished.map(({ node }) => node) } };
  }
  const differing = pairs.filter(({ view, was }) => textOf(view) !== textOf(was));
  const [first] = differing;
  if (first) {
    const args = { count: differing.length, node: first.node, now: textOf(first.view), before: textOf(first.was) };
    return { key: 'answer.nodes', args };
  }
  return (
    leader ??
    (pairs.some(({ view }) => textOf(view) !== NOTHING)
      ? { key: 'answer.nodes.same', args: {}, comparesRuns: true }
      : null)
  );
};
