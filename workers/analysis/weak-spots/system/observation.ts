/** What a system's counters and instances say at one moment of a trial, and the rates between two such moments. */
import type { Failure } from '../../../core/contract/weak-spots.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { BUSY, SATURATED } from '../../../core/model/presentation/system.ts';
import { objectIn } from '../../../core/util/json.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId, NodeSpec } from '../../../core/model/topology.ts';
import { tableKeys, tableValues } from '../../../core/util/table.ts';
import {
  firstSnapshot,
  takeSnapshot,
  type CallCounts,
  type Counters,
  type NodeCounts,
  type Snapshot,
} from '../../../protocols/systems/service/load/counters.ts';
import { Locator } from '../../../protocols/systems/service/load/locate.ts';
import { countInPeriod, listParts, shareOfPeriod } from '../../../protocols/systems/service/load/parts.ts';

export type Observation = Snapshot & {
  /** For each consumer, the messages that it has yet to handle. */
  readonly backlogs: ReadonlyMap<string, number>;
  readonly primaries: readonly NodeSpec[];
  readonly standby: readonly NodeId[];
};

export type Stretch = { readonly first: Snapshot; readonly last: Observation };

/** @returns null unless the run is a system */
export function observe({ folds, world, worldView }: Kernel, time: Nanoseconds): Observation | null {
  const fold = folds.systemFold(world);
  if (!fold) return null;
  const locator = new Locator(worldView, time, fold.times);
  const consumers = listParts(worldView).flatMap(({ name, config }) => (config.consumes ? name : []));
  const groups = consumers.length > 0 ? folds.report(world, Math.max(world.time, time - 1))!.groups : [];
  const isPrimary = ({ id }: NodeSpec) => objectIn(worldView.state(id, 'replication'))['role'] === 'primary';
  return {
    ...takeSnapshot(fold.value as Counters, worldView, time),
    backlogs: new Map(
      groups
        .filter(({ name }) => consumers.includes(name))
        .map(({ name, pending, overdue }) => [name, pending + overdue]),
    ),
    primaries: world.nodes.map(({ spec }) => spec).filter(isPrimary),
    standby: listParts(worldView).flatMap(({ nodes }) => nodes.filter((node) => locator.isOnStandby(node))),
  };
}

/** @param observations at the failure's start, at its repair, and perhaps at the end. @returns null outside a system */
export function listStretches([start, repair, end]: readonly (Observation | null)[]) {
  if (!start || !repair) return null;
  return {
    before: { first: firstSnapshot, last: start },
    during: { first: start, last: repair },
    after: end ? { first: repair, last: end } : null,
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
