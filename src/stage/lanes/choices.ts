import type { NodeAt } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { LaneChoice } from '../../../workers/core/model/presentation/view.ts';
import { translate } from '../../base/i18n/text.ts';
import type { LaneRole } from '../scene/lane-view.ts';

export type Why = LaneChoice['out'][number]['why'];

/** A server that gets nothing, and of how many balancers. */
export type Out = { readonly why: Why; readonly balancers: number };

/** The last choices of all balancers. */
export type Choices = {
  readonly balancers: number;
  /** By balancer, then by server. */
  readonly roles: ReadonlyMap<NodeId, ReadonlyMap<NodeId, LaneRole>>;
  readonly out: ReadonlyMap<NodeId, Out>;
  /** The servers' weights, as the first balancer with weights has them. */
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

/** What a lane was in the last choice, whichever of its ends is named first. */
export function laneRole({ roles }: Choices, [a, b]: readonly [NodeId, NodeId]): LaneRole | null {
  return roles.get(a)?.get(b) ?? roles.get(b)?.get(a) ?? null;
}

/** Why a server gets nothing, in a word; empty for one that does. */
export function outText({ out, balancers }: Choices, server: NodeId): string {
  const found = out.get(server);
  if (!found) return '';
  const why = translate(`stage.out.${found.why}`);
  return found.balancers === balancers
    ? why
    : translate('stage.out.some', { why, count: found.balancers, of: balancers });
}
