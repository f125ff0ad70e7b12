/** What a system's counters and instances say at one moment of a trial, and the rates between two such moments. */
import { KernelWorldView } from '../../../core/kernel/world-view.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { tableGet, tableValues } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../../protocols/shared/folds/access.ts';
import { locateBacklog } from '../../../protocols/systems/service/load/cause.ts';
import {
  takeSnapshot,
  type CallCounts,
  type Counters,
  type Snapshot,
} from '../../../protocols/systems/service/load/counters.ts';
import { Locator, type Place } from '../../../protocols/systems/service/load/locate.ts';
import { listParts } from '../../../protocols/systems/service/load/parts.ts';
import { service } from '../../../protocols/systems/service/protocol.ts';

export type Observation = Snapshot & {
  /** For each consumer, where its messages wait. */
  readonly backlogs: ReadonlyMap<string, readonly Place[]>;
  /** The instances that get no requests because their health checks or probes fail. */
  readonly takenOut: readonly NodeId[];
  readonly down: readonly NodeId[];
};

export type Stretch = { readonly first: Snapshot; readonly last: Observation };

function listTakenOut(worldView: WorldView, node: NodeId): readonly NodeId[] {
  const state = stateOf(service, worldView, node);
  if (state?.role === 'balancer') return state.servers.flatMap(({ server, healthy }) => (healthy ? [] : server));
  const { absent = [], watched = [] } = state?.control ?? {};
  return absent.filter((each) => watched[configOf(service, worldView, node)!.instances.indexOf(each)]!.isFailing);
}

/** @returns null unless the run is a system */
export function observe({ folds, world }: Kernel, time: Nanoseconds): Observation | null {
  const fold = folds.systemFold(world);
  if (!fold) return null;
  const worldView = new KernelWorldView(world);
  const locator = new Locator(worldView, time, fold.times);
  const consumers = listParts(worldView).filter(({ config }) => config.consumes);
  return {
    ...takeSnapshot(fold.value as Counters, worldView, time),
    backlogs: new Map(consumers.map((part) => [part.name, locateBacklog(part, locator)])),
    down: worldView.nodes.filter((node) => !worldView.isUp(node)),
    takenOut: [...new Set(worldView.nodes.flatMap((node) => listTakenOut(worldView, node)))],
  };
}

function perSecond({ first, last }: Stretch, count: (snapshot: Snapshot) => number): number {
  return ((count(last) - count(first)) * SECOND) / Math.max(1, last.time - first.time);
}

export function rateOfCalls(
  stretch: Stretch,
  count: 'calls' | 'retries' | 'failed',
  isMeant: (call: CallCounts) => boolean,
): number {
  return perSecond(stretch, ({ calls }) =>
    tableValues(calls)
      .filter(isMeant)
      .reduce((sum, call) => sum + call[count], 0),
  );
}

export function rateOfJobs(stretch: Stretch, count: 'done' | 'failed', instances: readonly NodeId[]): number {
  return perSecond(stretch, ({ nodes }) =>
    instances.reduce((sum, node) => sum + (tableGet(nodes, node)?.[count] ?? 0), 0),
  );
}
