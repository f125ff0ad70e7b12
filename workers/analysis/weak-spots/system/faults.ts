/** The faults that only a system of parts has: an instance answers with errors, a part is deployed, the load bursts. */
import type { SingleFault } from '../../../core/model/fault.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { configOf, stateOf } from '../../../protocols/shared/folds/access.ts';
import { hasWorkers, listParts, type Part } from '../../../protocols/systems/service/load/parts.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';
import type { Runnable } from '../../runs/run.ts';
import type { UnownedFailure } from './owners.ts';

export type Actions = {
  readonly fail: readonly Intervention[];
  readonly repair: readonly Intervention[];
  /** Further actions, each with its time after the start of the failure. */
  readonly between?: readonly (readonly [Nanoseconds, readonly Intervention[]])[];
  /** For a rolling update: the time until the first old instance leaves. */
  readonly startup?: Nanoseconds;
};

export const BURST_FACTOR = 3;

const configure = (node: NodeId, set: JsonObject): Intervention => ({
  kind: 'configure',
  node,
  process: 'service',
  set,
});

export function answerWithErrors(worldView: WorldView, node: NodeId): Actions | null {
  const config = configOf(service, worldView, node);
  if (!config || !hasWorkers({ name: node, nodes: [node], config })) return null;
  return { fail: [configure(node, { errors: 1 })], repair: [configure(node, { errors: config.errors })] };
}

/** A log of requests is played as it is. */
function burst({ nodes, config: { clients, trace, users, think, curve, rate } }: Part): Actions | null {
  if (!clients.includes(nodes[0]!) || trace.length > 0) return null;
  const loadAt = (factor: number): JsonObject => {
    if (users > 0) return { think: Math.max(MILLISECOND, Math.round(think / factor)) };
    return curve.length > 0
      ? { curve: curve.map((point) => ({ ...point, rate: factor * point.rate })) }
      : { rate: factor * rate };
  };
  const setLoad = (factor: number) => nodes.map((node) => configure(node, loadAt(factor)));
  return { fail: setLoad(BURST_FACTOR), repair: setLoad(1) };
}

/** A control plane makes a rolling update. Without one, each instance in turn is stopped for its share of the time. */
function deploy(part: Part, worldView: WorldView, duration: Nanoseconds): Actions | null {
  const {
    nodes,
    config: { databases, controlPlane },
  } = part;
  if (!hasWorkers(part) || databases.includes(nodes[0]!)) return null;
  if (controlPlane !== '') {
    const { readyAfter, autoscaling, maxUnavailable, maxSurge } = configOf(service, worldView, controlPlane)!;
    const startup = maxUnavailable > 0 || maxSurge === 0 ? 0 : Math.max(readyAfter, autoscaling?.startup ?? 0);
    return { fail: [configure(controlPlane, { revision: 1 })], repair: [], startup };
  }
  const turn = Math.floor(duration / nodes.length / MILLISECOND) * MILLISECOND;
  return {
    fail: [{ kind: 'stop', node: nodes[0]! }],
    between: nodes.slice(1).map((node, at) => [
      (at + 1) * turn,
      [
        { kind: 'restart', node: nodes[at]! },
        { kind: 'stop', node },
      ],
    ]),
    repair: [{ kind: 'restart', node: nodes.at(-1)! }],
  };
}

export function listPartFailures(worldView: WorldView, faults: readonly SingleFault[], duration: Nanoseconds) {
  return listParts(worldView).flatMap((part) =>
    faults.flatMap((fault) => {
      const actions = fault === 'burst' ? burst(part) : fault === 'deploy' && deploy(part, worldView, duration);
      const { name } = part;
      const failure: UnownedFailure = { id: `${fault} ${name}`, fault, kind: 'part', target: name, name, alike: [] };
      return actions ? { failure, ...actions } : [];
    }),
  );
}

/** For each control plane: how many instances it has yet to replace or to start. */
export function countPendingInstances(worldView: WorldView): number[] {
  return worldView.nodes.flatMap((node) => {
    const state = stateOf(service, worldView, node);
    const control = state?.role === 'balancer' ? null : state?.control;
    return control ? control.rollout.outdated.length + control.replicas.starting.length : [];
  });
}

/** The system with the spare nodes that a rolling update of a part needs. */
export function withSpareNodes({ scenario, registry }: Runnable, part: string): Runnable {
  if (!scenario.source) return { scenario, registry };
  const { document } = scenario.source;
  const events = [document['events'] ?? [], { at: '0s', 'rolling-update': part }].flat();
  const { topology, processes } = expandShort({ ...document, events }, registry).scenario;
  return { scenario: { ...scenario, topology, processes }, registry };
}
