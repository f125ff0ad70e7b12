/** What a system's counters and instances say at one moment of a trial, and the rates between two such moments. */
import type { Failure } from '../../../core/contract/weak-spots.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { BUSY, SATURATED } from '../../../core/model/presentation/system.ts';
import { objectIn } from '../../../core/util/json.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId, NodeSpec } from '../../../core/model/topology.ts';
import { tableKeys, tableValues } from '../../../core/util/table.ts';
import { locateBacklog } from '../../../protocols/systems/service/load/backlog.ts';
import {
  firstSnapshot,
  takeSnapshot,
  type CallCounts,
  type Counters,
  type NodeCounts,
  type Snapshot,
} from '../../../protocols/systems/service/load/counters.ts';
import { Locator, type RequestSite } from '../../../protocols/systems/service/load/locate.ts';
import {
  countInPeriod,
  listParts,
  shareOfPeriod,
  workingInstances,
} from '../../../protocols/systems/service/load/parts.ts';

export type Observation = Snapshot & {
  /** For each consumer, where its messages wait. */
  readonly backlogs: ReadonlyMap<string, readonly RequestSite[]>;
  /** The instances at which requests wait for a worker. */
  readonly full: readonly NodeId[];
  readonly down: readonly NodeId[];
  readonly primaries: readonly NodeSpec[];
  readonly standby: readonly NodeId[];
};

export type Stretch = { readonly first: Snapshot; readonly last: Observation };

/** @returns null unless the run is a system */
export function observe({ folds, world, worldView }: Kernel, time: Nanoseconds): Observation | null {
  const fold = folds.systemFold(world);
  if (!fold) return null;
  const locator = new Locator(worldView, time, fold.times);
  const consumers = listParts(worldView).filter(({ config }) => config.consumes);
  const isPrimary = ({ id }: NodeSpec) => objectIn(worldView.state(id, 'replication'))['role'] === 'primary';
  return {
    ...takeSnapshot(fold.value as Counters, worldView, time),
    backlogs: new Map(consumers.map((part) => [part.name, locateBacklog(part, locator)])),
    full: worldView.nodes.filter((node) => workingInstances(worldView, [node]).some(({ waiting }) => waiting.size > 0)),
    down: worldView.nodes.filter((node) => !worldView.isUp(node)),
    primaries: world.nodes.map(({ spec }) => spec).filter(isPrimary),
    standby: listParts(worldView).flatMap(({ nodes }) => nodes.filter((node) => locator.isOnStandby(node))),
  };
}

/** An instance that the failure leaves almost no spare capacity. Its queue may take minutes to make work late. */
export function findSaturated([first, last]: readonly (Observation | null)[], failure: Failure): NodeId | undefined {
  if (!first || !last) return undefined;
  const frozen = failure.fault === 'pause' ? failure.target : null;
  const usualUtilisationOf = (node: NodeId) => shareOfPeriod({ first: firstSnapshot, last: first }, node, 'scarcest');
  const isSaturated = (node: NodeId) => shareOfPeriod({ first, last }, node, 'scarcest') >= SATURATED;
  return tableKeys(last.busy).find((node) => node !== frozen && isSaturated(node) && usualUtilisationOf(node) < BUSY);
}

const perSecond = ({ first, last }: Stretch, count: number) => (count * SECOND) / Math.max(1, last.time - first.time);

export function rateOfCalls(
  stretch: Stretch,
  count: 'calls' | 'retries' | 'failed',
  isMeant: (call: CallCounts) => boolean,
): number {
  const countAt = ({ calls }: Snapshot) =>
    tableValues(calls).reduce((sum, call) => sum + (isMeant(call) ? call[count] : 0), 0);
  return perSecond(stretch, countAt(stretch.last) - countAt(stretch.first));
}

export function rateOfJobs(stretch: Stretch, count: keyof NodeCounts, instances: readonly NodeId[]): number {
  return perSecond(stretch, countInPeriod(stretch, instances, count));
}
