/** The groups' committed offsets and lag, by partition. */
import { isNote } from '../../../core/model/note.ts';
import type { Chart, ChartFold, ChartLine } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { isObject } from '../../../core/util/json.ts';
import { grouped } from '../../../core/util/list.ts';
import { stateless, type WorldView } from '../../../core/model/invariant.ts';
import { tableGet, tableKeys } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { withPoint, lastValue, type Curve } from '../../shared/charts/curves.ts';
import { lineChart, noCharts } from '../../shared/charts/readings.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { offsetKey } from './broker/offsets.ts';
import { brokerAt, committedOffset, lagsIn, leaderAmong } from './checks.ts';
import { findWorkingLeader, listPartitions } from './leaders.ts';
import { read } from './log.ts';
import { isRegistered } from './metadata.ts';
import { kafka } from './protocol.ts';
import { isInternal } from './topics.ts';
import type { Partition } from './state.ts';

/** The number of a log's newest records whose keys are listed. */
const NEWEST = 32;

export function consumersOf(worldView: WorldView, name: string) {
  return worldView.nodes.flatMap((node) => {
    const state = stateOf(kafka, worldView, node);
    const reading = state && 'consumes' in state && state.consumes?.reading.find((each) => each.partition === name);
    return reading ? [{ node, position: reading.position < 0 ? null : reading.position }] : [];
  });
}

/** The log of each partition as its leader has it; without one, as another replica does. */
export function partitionLogs(worldView: WorldView) {
  const brokers = worldView.nodes.flatMap((node) => brokerAt(worldView, node) ?? []);
  const names = new Set(brokers.flatMap(({ replicas }) => tableKeys(replicas)).filter((name) => !isInternal(name)));
  return [...names]
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .map((name) => {
      const holders = brokers.filter(({ replicas }) => tableGet(replicas, name));
      const serving = holders.filter(isRegistered);
      const leader = leaderAmong(serving, name);
      const holder = leader ?? holders[0]!;
      return { name, serving, leader, holder, log: tableGet(holder.replicas, name)!.log };
    });
}

/** The logs with the offsets that groups have committed. */
function offsetsOf(worldView: WorldView): Chart {
  const brokers = worldView.nodes.flatMap((node) => brokerAt(worldView, node) ?? []);
  const readers = [...new Set(brokers.flatMap(({ groups }) => tableKeys(groups)))].toSorted();
  const lags = lagsIn(worldView);
  const logs = partitionLogs(worldView).map(({ name, serving, leader, holder, log }) => {
    const { replicas = [], isr } = tableGet(holder.metadata.partitions, name) ?? {};
    const isInSync = (node: string) => isr?.includes(node) && serving.some(({ id }) => id === node);
    const followers = replicas.filter((node) => node !== leader?.id);
    const newest = read(log, Math.max(log.start, log.end - NEWEST), log.end, Infinity);
    return {
      name,
      ...(!leader && { copyOn: holder.id }),
      start: log.start,
      end: log.end,
      read: readers.map((reader) => committedOffset(brokers, reader, name)),
      leader: leader?.id ?? null,
      followers: followers.map((node) => ({ node, isBehind: !isInSync(node) })),
      consumers: consumersOf(worldView, name),
      lag: lags && lags.reduce((sum, { partition, lag }) => sum + (partition === name ? lag : 0), 0),
      keys: newest.flatMap(({ entries }) => entries.map(({ key }) => key)),
    };
  });
  return {
    kind: 'readers',
    id: 'offsets',
    title: { key: 'kafka.chart.offsets' },
    readers,
    ...(!lags && { isIncomplete: true }),
    logs,
  };
}

/** A warning that counts partitions. Each is a fold of its own, so that the list of charts can say which is worse. */
function warningOf(key: string, concerns: (partition: Partition, worldView: WorldView) => boolean): ChartFold {
  return {
    part: 'warnings',
    ...stateless,
    read(_value, _time, worldView) {
      const count = [...listPartitions(worldView).values()].filter((partition) =>
        concerns(partition, worldView),
      ).length;
      return { warnings: count > 0 ? [{ key, args: { count } }] : [] };
    },
  };
}

export const leaderless = warningOf(
  'kafka.warning.leaderless',
  (partition, worldView) => findWorkingLeader(partition, worldView) === null,
);
export const underReplicated = warningOf(
  'kafka.warning.under-replicated',
  ({ isr, replicas }) => isr.length < replicas.length,
);

/** `until`: the time at which the lag became unknown. `gaps`: earlier periods of unknown lag. */
type Lags = {
  readonly curves: readonly Curve[];
  readonly until: Nanoseconds | null;
  readonly gaps: NonNullable<ChartLine['gaps']>;
};

/** Adds the current lags. A line is named after its group only if several groups read the partition. */
function withLags(before: Lags, worldView: WorldView, time: Nanoseconds): Lags {
  const lags = lagsIn(worldView);
  if (!lags) return { ...before, until: before.until ?? time };
  const byPartition = grouped(lags, ({ partition }) => partition);
  const last = new Map(before.curves.map(({ name, points }) => [name, points.at(-1)?.[1]]));
  const curves = lags.reduce((all, { group, partition, lag }) => {
    const name = byPartition.get(partition)!.length > 1 ? offsetKey(group, partition) : partition;
    return lag === (last.get(name) ?? 0) ? all : withPoint(all, name, [time, lag]);
  }, before.curves);
  const gaps = before.until === null ? before.gaps : [...before.gaps, [before.until, time] as const];
  return { curves, until: null, gaps };
}

const LAG_NOTES = [
  'kafka.append',
  'broker.confirm',
  'broker.deliver',
  'broker.settle',
  'kafka.lead',
  'kafka.retention',
] as const;

/** A follower's fetch may advance a high watermark without writing a note. */
function mayChangeLags({ input, effects }: TapeEvent): boolean {
  if (input.kind !== 'receive' || effects.some((effect) => isNote(effect, LAG_NOTES))) {
    return true;
  }
  return isObject(input.message) && input.message['kind'] === 'Fetch' && input.message['replica'] !== null;
}

/** The parts of `consumerLag` over time. */
export const kafkaLag: ChartFold<Lags> = {
  on: [...LAG_NOTES, 'receive', 'intervention'],
  initial: { curves: [], until: null, gaps: [] },
  step: (lags, event, worldView) => (mayChangeLags(event) ? withLags(lags, worldView, event.time) : lags),
  read(lags, time, worldView) {
    const { curves, until, gaps } = withLags(lags, worldView, time);
    // Colours are assigned by position, so sort by name to match the rate charts.
    const lines = curves
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((curve) => ({ ...curve, gaps, ...(until !== null && { until }) }));
    return { charts: [offsetsOf(worldView), ...lineChart('lag', 'kafka.chart.lag', 'count', lines).charts] };
  },
};

/** The number of partitions that each consumer reads, which shows whom a rebalance interrupts. */
export const assignedPartitions: ChartFold<readonly Curve[]> = {
  on: ['kafka.assigned', 'kafka.revoke', 'start', 'intervention'],
  initial: [],
  step: (before, { time }, worldView) =>
    worldView.nodes.reduce((curves, node) => {
      const state = worldView.isPaused(node) ? undefined : stateOf(kafka, worldView, node);
      const last = lastValue(curves, node);
      const count = state && 'consumes' in state ? state.consumes?.reading.length : last && 0;
      return count === last ? curves : withPoint(curves, node, [time, count ?? 0]);
    }, before),
  read: (lines) => (lines.length > 1 ? lineChart('assigned', 'kafka.chart.assigned', 'count', lines) : noCharts),
};

/** The end offset of each partition over time. A line falls where a new leader lacks records. */
export const logEnds: ChartFold<readonly Curve[]> = {
  on: ['kafka.append'],
  initial: [],
  step: (before, { time, effects }) =>
    effects.reduce((curves, effect) => {
      if (!isNote(effect, ['kafka.append'])) return curves;
      const { partition, offset, records } = effect.args;
      return isInternal(partition) ? curves : withPoint(curves, partition, [time, offset + Number(records)]);
    }, before),
  read: (lines) => lineChart('log-end', 'kafka.chart.log-end', 'count', lines),
};
