/** How busy each part is over a period, from the counters and the states of its instances. */
import { tableGet, tableKeys, tableValues } from '../../../../core/util/table.ts';
import type { WorkReport } from '../../../../core/model/headline.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { PartFlow, PartLoad, SystemLoad, SystemQuery } from '../../../../core/model/presentation/system.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { numberMapValues } from '../../../../core/util/number-map.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import type { Config, InstanceState, State } from '../state.ts';
import { noNodeCounts, type CallCounts, type NodeCounts, type Snapshot } from './counters.ts';
import { partName } from './locate.ts';
import { accrued, utilisationOf } from './utilisation.ts';
import { grouped } from '../../../../core/util/list.ts';

/** The time between two snapshots. */
type Span = { readonly first: Snapshot; readonly last: Snapshot };
export type Period = Span & { readonly query: SystemQuery };

export type Part = { readonly name: string; readonly nodes: readonly NodeId[]; readonly config: Config };

function isWorking(state: State | undefined): state is InstanceState {
  return (
    (state?.role === 'service' || state?.role === 'cache' || state?.role === 'database') && state.phase === 'ready'
  );
}

/** The services, caches and databases that are up and ready. */
export function workingInstances(worldView: WorldView, nodes = worldView.nodes): readonly InstanceState[] {
  return nodes.flatMap((node) => {
    const state = stateOf(service, worldView, node);
    return isWorking(state) ? [state] : [];
  });
}

export type InstanceLoad = { readonly node: NodeId; readonly utilisation: number };

/** Each working instance with its utilisation in the 60 s before `time`; the busiest first. */
export function instanceLoads(worldView: WorldView, time: Nanoseconds): readonly InstanceLoad[] {
  return worldView.nodes
    .flatMap((node) =>
      workingInstances(worldView, [node]).map((state) => ({
        node,
        utilisation: utilisationOf(accrued(state, worldView.ownTime(node, time))),
      })),
    )
    .sort((a, b) => b.utilisation - a.utilisation);
}

export function listParts(worldView: WorldView): readonly Part[] {
  const nodes = worldView.nodes.filter((node) => configOf(service, worldView, node) !== undefined);
  const byPart = grouped(nodes, (node) => partName(worldView, node));
  return [...byPart].map(([name, own]) => ({ name, nodes: own, config: configOf(service, worldView, own[0]!)! }));
}

const isBalancer = ({ nodes, config }: Part): boolean => config.balancers.includes(nodes[0]!);
export const hasWorkers = (part: Part): boolean =>
  !isBalancer(part) && !part.config.clients.includes(part.nodes[0]!) && part.config.instances.length === 0;

export function countInPeriod({ first, last }: Span, nodes: readonly NodeId[], count: keyof NodeCounts): number {
  const at = (snapshot: Snapshot, node: NodeId): number => (tableGet(snapshot.nodes, node) ?? noNodeCounts)[count];
  return nodes.reduce((sum, node) => sum + at(last, node) - at(first, node), 0);
}

/** The calls without an answer, by the names of the parts at both ends. */
function countPending(worldView: WorldView): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { name, nodes, config } of listParts(worldView)) {
    const keys = config.calls.map(({ part }) => joinNames([name, part]));
    const pending = workingInstances(worldView, nodes).flatMap(({ calls }) => numberMapValues(calls));
    for (const { target } of pending) counts.set(keys[target]!, (counts.get(keys[target]!) ?? 0) + 1);
  }
  return counts;
}

/** The calls of a period, by the parts of caller and callee. */
function countCalls({ first, last, query: { worldView } }: Period): readonly PartFlow[] {
  const endsOf = ({ from, to }: CallCounts) => [partName(worldView, from), partName(worldView, to)] as const;
  const seconds = Math.max(1, last.time - first.time) / SECOND;
  const before = ({ from, to }: CallCounts) => tableGet(first.calls, joinNames([from, to]));
  return [...grouped(tableValues(last.calls), (call) => joinNames(endsOf(call))).values()].map((calls) => {
    const [from, to] = endsOf(calls[0]!);
    const sum = (count: 'calls' | 'retries' | 'failed'): number =>
      calls.reduce((total, call) => total + call[count] - (before(call)?.[count] ?? 0), 0);
    return { from, to, rate: sum('calls') / seconds, retries: sum('retries'), failed: sum('failed') };
  });
}

export function measureFlows(period: Period): SystemLoad['flows'] {
  const { worldView } = period.query;
  const pending = countPending(worldView);
  return countCalls(period).map((flow) => ({ ...flow, pending: pending.get(joinNames([flow.from, flow.to])) ?? 0 }));
}

type GroupQuery = Pick<SystemQuery, 'report' | 'worldView'>;

/** The statistics of a part's consumer group; undefined unless the part consumes. */
export function findConsumerGroup({ name, nodes, config }: Part, { report, worldView }: GroupQuery) {
  const { 'group.id': kafkaGroup } = (worldView.config(nodes[0]!, config.broker) ?? {}) as {
    readonly 'group.id'?: string;
  };
  return report.groups.find((each) => config.consumes && (each.name === name || each.name === kafkaGroup));
}

/** The number of messages that a consumer group has not started on, at the broker or in its own queues. */
function backlogOf(part: Part, instances: readonly InstanceState[], query: GroupQuery): number {
  const [group, { config }] = [findConsumerGroup(part, query), part];
  const begun = instances.reduce((sum, { busy, calling }) => sum + busy.size + (config.blocking ? 0 : calling.size), 0);
  return group ? Math.max(0, group.overdue + group.pending - begun) : 0;
}

/** A part's queue, or a consumer's backlog. */
export function countWaiting(part: Part, worldView: WorldView, report: () => WorkReport): number {
  const instances = workingInstances(worldView, part.nodes);
  const queued = instances.reduce((sum, { waiting }) => sum + waiting.size, 0);
  if (!part.config.consumes) return queued;
  return Math.max(queued, backlogOf(part, instances, { worldView, report: report() }));
}

export type BusySnapshot = Pick<Snapshot, 'time' | 'busy'>;

export function shareOfPeriod(
  { first, last }: Record<'first' | 'last', BusySnapshot>,
  node: NodeId,
  of: 'workers' | 'scarcest',
): number {
  const now = tableGet(last.busy, node);
  if (!now) return 0;
  const before = tableGet(first.busy, node) ?? { workers: 0, scarcest: 0, time: now.time - (last.time - first.time) };
  // An instance that has restarted counts from 0 again.
  const busy = now[of] >= before[of] ? now[of] - before[of] : now[of];
  return Math.min(1, busy / Math.max(1, now.time - before.time));
}

export function measurePart(part: Part, period: Period): PartLoad {
  const { name, nodes } = part;
  const { worldView } = period.query;
  const up = nodes.filter((node) => isWorking(stateOf(service, worldView, node)));
  const instances = workingInstances(worldView, up);
  const isWhole = period.query.period === 'whole';
  const busy = instances.map(({ load }, at) =>
    isWhole ? utilisationOf(load) : shareOfPeriod(period, up[at]!, 'workers'),
  );
  // A frozen instance would hide how busy the others are.
  const ofRunning = busy.filter((_share, at) => !worldView.isPaused(up[at]!));
  const averaged = ofRunning.length > 0 ? ofRunning : busy;
  // The work of an instance that has left still counts.
  const counted = tableKeys(period.last.nodes).filter((node) => partName(worldView, node) === name);
  return {
    name,
    instances: instances.length,
    workers: instances.reduce((sum, { workers }) => sum + workers, 0),
    utilisation: averaged.reduce((sum, share) => sum + share, 0) / Math.max(1, averaged.length),
    utilisationMax: Math.max(0, ...busy),
    utilisationPeak: Math.max(0, ...busy, ...nodes.map((node) => tableGet(period.last.nodes, node)?.peak ?? 0)),
    waiting: countWaiting(part, worldView, () => period.query.report),
    done: countInPeriod(period, counted, 'done'),
    failed: countInPeriod(period, counted, 'failed'),
  };
}
