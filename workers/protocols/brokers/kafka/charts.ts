/** How far the groups have come, and how far they are behind, partition by partition. */
import type { Chart, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { emptyTable, tableGet, tableKeys, tableSet, type Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { listIn } from '../../shared/folds/notes.ts';
import { offsetKey } from './broker/offsets.ts';
import { brokerAt, committedOffset } from './checks.ts';
import { isInternal } from './topics.ts';
import type { Partition } from './state.ts';

/** `ends` and `groups` by partition, `committed` by line. */
type Behind = {
  readonly ends: Table<number>;
  readonly committed: Table<number>;
  readonly groups: Table<readonly string[]>;
  readonly curves: readonly Curve[];
};

/**
 * The log of each partition as its leader has it (without one, as another replica does), and the offsets that groups
 * have committed.
 */
function offsetsOf(worldView: WorldView): Chart {
  const brokers = worldView.nodes.flatMap((node) => brokerAt(worldView, node) ?? []);
  const readers = [...new Set(brokers.flatMap(({ groups }) => tableKeys(groups)))].toSorted();
  const names = new Set(brokers.flatMap(({ replicas }) => tableKeys(replicas)).filter((name) => !isInternal(name)));
  const leading = [...names].map((name) => {
    const holders = brokers.filter(({ replicas }) => tableGet(replicas, name));
    const holder =
      holders.find(({ id, metadata }) => tableGet(metadata.partitions, name)?.leader === id) ?? holders[0]!;
    return { name, log: tableGet(holder.replicas, name)!.log };
  });
  const logs = leading.map(({ name, log: { start, end } }) => ({
    name,
    start,
    end,
    read: readers.map((reader) => committedOffset(brokers, reader, name)),
  }));
  return {
    kind: 'readers',
    id: 'offsets',
    title: { key: 'kafka.chart.offsets' },
    readers,
    logs: logs.toSorted((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1)),
  };
}

/** The topics' partitions, by the newest metadata of the brokers that run. */
function partitionsOf(worldView: WorldView): readonly Partition[] {
  const brokers = worldView.nodes.flatMap((node) => brokerAt(worldView, node) ?? []);
  const names = brokers[0] ? tableKeys(brokers[0].metadata.partitions).filter((name) => !isInternal(name)) : [];
  return names.map((name) =>
    brokers
      .flatMap(({ metadata }) => tableGet(metadata.partitions, name) ?? [])
      .reduce((a, b) => (b.version > a.version ? b : a)),
  );
}

/** A warning that counts partitions. Each is a fold of its own, so that the list of charts can say which is worse. */
function warningOf(key: string, concerns: (partition: Partition, worldView: WorldView) => boolean): ChartFold {
  return {
    name: key,
    on: [],
    initial: null,
    step: (value) => value,
    read(_value, _time, worldView) {
      const count = partitionsOf(worldView).filter((partition) => concerns(partition, worldView)).length;
      return { charts: [], warnings: count > 0 ? [{ key, args: { count } }] : [] };
    },
  };
}

export const leaderless = warningOf(
  'kafka.warning.leaderless',
  ({ leader }, worldView) => leader === null || !brokerAt(worldView, leader),
);
export const underReplicated = warningOf(
  'kafka.warning.under-replicated',
  ({ isr, replicas }) => isr.length < replicas.length,
);

/** The first group that commits in a partition has the line that bears its name alone. */
function lineOf(groups: readonly string[], group: string, partition: string): string {
  return group === groups[0] ? partition : offsetKey(group, partition);
}

function appended({ ends, committed, groups, curves }: Behind, args: NoteArgs, time: Nanoseconds): Behind {
  const partition = String(args['partition']);
  const end = Number(args['offset']) + Number(args['records']);
  const lines = tableGet(groups, partition)?.map((group, _at, all) => lineOf(all, group, partition)) ?? [partition];
  return {
    ends: tableSet(ends, partition, end),
    committed,
    groups,
    curves: lines.reduce(
      (all, line) => withPoint(all, line, [time, Math.max(0, end - (tableGet(committed, line) ?? 0))]),
      curves,
    ),
  };
}

function committedBy(
  { ends, committed, groups, curves }: Behind,
  group: string,
  partition: string,
  offset: number,
  time: Nanoseconds,
): Behind {
  const known = tableGet(groups, partition) ?? [];
  const all = known.includes(group) ? known : [...known, group];
  const line = lineOf(all, group, partition);
  return {
    ends,
    committed: tableSet(committed, line, offset),
    groups: tableSet(groups, partition, all),
    curves: withPoint(curves, line, [time, Math.max(0, (tableGet(ends, partition) ?? 0) - offset)]),
  };
}

/** Log end less committed offset, by what brokers append and consumers commit: a line for each partition and group. */
export const kafkaLag: ChartFold<Behind> = {
  name: 'kafka.lag-over-time',
  on: ['kafka.append', 'kafka.commit'],
  initial: {
    ends: emptyTable<number>(),
    committed: emptyTable<number>(),
    groups: emptyTable<readonly string[]>(),
    curves: [],
  },
  step(value, { effects, time }) {
    let behind = value;
    for (const effect of effects) {
      if (effect.kind !== 'note') continue;
      const { key, args } = effect;
      if (key === 'kafka.append') behind = appended(behind, args, time);
      if (key !== 'kafka.commit') continue;
      const offsets = listIn(args, 'offsets');
      for (const [at, partition] of listIn(args, 'partitions').entries()) {
        behind = committedBy(behind, String(args['group']), String(partition), Number(offsets[at]), time);
      }
    }
    return behind;
  },
  read({ groups, curves }, _time, worldView) {
    const lines = curves.map(({ name, points }) => {
      const [first, second] = tableGet(groups, name) ?? [];
      return { name: first !== undefined && second !== undefined ? offsetKey(first, name) : name, points };
    });
    return {
      charts: [
        offsetsOf(worldView),
        { kind: 'lines', id: 'lag', title: { key: 'kafka.chart.lag' }, unit: 'count', lines },
      ],
      warnings: [],
    };
  },
};
