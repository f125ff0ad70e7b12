import type { NodeAt } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { LaneChoice } from '../../../workers/core/model/presentation/process-view.ts';
import { translate } from '../../base/i18n/text.ts';
import type { LaneRole } from '../scene/lane-view.ts';

export type Why = LaneChoice['out'][number]['why'];

/** Why a server gets no requests, and how many balancers exclude it. */
export type Out = { readonly why: Why; readonly balancers: number };

/** The last choices of all balancers. */
export type Choices = {
  readonly balancers: number;
  /** By balancer, then by server. */
  readonly roles: ReadonlyMap<NodeId, ReadonlyMap<NodeId, LaneRole>>;
  readonly out: ReadonlyMap<NodeId, Out>;
  /** The servers' weights, from the first balancer that has any. */
  readonly weights: ReadonlyMap<NodeId, number>;
};

export function choicesOf(nodes: readonly NodeAt[]): Choices {
  const roles = new Map<NodeId, ReadonlyMap<NodeId, LaneRole>>();
  const out = new Map<NodeId, Out>();
  let balancers = 0;
  let weights: LaneChoice['weights'];
  for (const { spec, up, processes } of nodes) {
    const choice = up ? choiceOf(processes) : undefined;
    if (!choice) continue;
    balancers += 1;
    weights ??= choice.weights;
    const own = new Map<NodeId, LaneRole>();
    roles.set(spec.id, own);
    for (const { node, why } of choice.out) {
      own.set(node, 'out');
      out.set(node, { why, balancers: (out.get(node)?.balancers ?? 0) + 1 });
    }
    for (const node of choice.among) own.set(node, 'cand');
    if (choice.to !== null) own.set(choice.to, 'pick');
  }
  return { balancers, roles, out, weights: new Map(weights) };
}

function choiceOf(processes: NodeAt['processes']): LaneChoice | undefined {
  return processes.findLast(({ view }) => view.choice !== undefined)?.view.choice;
}

/** A lane's role in the last choice, regardless of the order of its ends. */
export function laneRole({ roles }: Choices, [a, b]: readonly [NodeId, NodeId]): LaneRole | null {
  return roles.get(a)?.get(b) ?? roles.get(b)?.get(a) ?? null;
}

/** One word for why a server gets no requests; empty if it gets some. */
export function outText({ out, balancers }: Choices, server: NodeId): string {
  const found = out.get(server);
  if (!found) return '';
  const why = translate(`stage.out.${found.why}`);
  return found.balancers === balancers
    ? why
    : translate('stage.out.some', { why, count: found.balancers, of: balancers });
}
