/** Says what the protocol did, in its own terms. */
import { leadersOf } from '../../core/kernel/folds.ts';
import type { AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { tellRoutes } from './routes.ts';
import type { RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

function tellLeader(runs: TwoRuns, before: NodeId | null, node: NodeId | null): AnswerSentence | null {
  if (node === before) return null;
  if (node === null) return { key: 'answer.leader.none', args: {} };
  if (before === null) return { key: 'answer.leader', args: { node } };
  return {
    key: leadersOf(runs.with.kernel.world).includes(before) ? 'answer.leader.two' : 'answer.leader.new',
    args: { node, before },
  };
}

function tellElected(before: readonly NodeId[], now: readonly NodeId[]): AnswerSentence | null {
  if (now.join() === before.join()) return null;
  if (now.length === 1) return { key: 'answer.leader', args: { node: now[0]! } };
  return now.length === 0
    ? { key: 'answer.leaders.none', args: {} }
    : { key: 'answer.leaders', args: { count: now.length } };
}

function tellAgreement(runs: TwoRuns): AnswerSentence | null {
  const [unchanged, changed] = [runs.without.report(runs.until).headline, runs.with.report(runs.until).headline];
  const [was, is] = [unchanged.agreement, changed.agreement];
  if (!is) return tellElected(unchanged.leaders ?? [], changed.leaders ?? []);
  if (was && was.on !== is.on) return null;
  const before = was?.value ?? null;
  if (is.on === 'leader') return tellLeader(runs, before, is.value);
  if (is.on === 'lock') return is.value === null && was?.value !== null ? { key: 'answer.lock.none', args: {} } : null;
  if (is.value === before) return null;
  if (is.value === null) return { key: 'answer.outcome.none', args: {} };
  return { key: before === null ? 'answer.outcome' : 'answer.outcome.new', args: { outcome: is.value, before } };
}

/** Reports the nodes that are up at the end of both runs, but differ in role, badge or table. */
export function tellNodes(runs: TwoRuns): AnswerSentence | null {
  const looksOf = (run: RunWatch) =>
    [...run.views()].flatMap(([node, views]) => {
      const look = JSON.stringify(views.map(({ role, badge, table, search }) => [role, badge, table, search?.nodes]));
      return views.length === 0 ? [] : [[node, look] as const];
    });
  const before = new Map(looksOf(runs.without));
  const nodes = looksOf(runs.with).flatMap(([node, look]) => ((before.get(node) ?? look) === look ? [] : [node]));
  return nodes.length === 0 ? null : { key: 'answer.nodes', args: { count: nodes.length, node: nodes[0]! } };
}

export function tellResult(runs: TwoRuns): AnswerSentence | null {
  return tellAgreement(runs) ?? tellRoutes(runs);
}
