/** How far the groups have come, and how far they are behind, partition by partition. */
import type { Chart, ChartFold } from '../../../model/chart.ts';
import type { NoteArgs } from '../../../model/event.ts';
import type { Look } from '../../../model/invariant.ts';
import { emptyTable, tableGet, tableKeys, tableSet, type Table } from '../../../model/table.ts';
import { withPoint, type Curve } from '../../curves.ts';
import { brokerAt } from './checks.ts';
import { offsetKey } from './coordinator.ts';
import { isInternal } from './metadata.ts';

type Behind = { readonly ends: Table<number>; readonly committed: Table<number>; readonly curves: readonly Curve[] };

function listOf(args: NoteArgs, slot: string): readonly string[] {
  const value = args[slot];
  return Array.isArray(value) ? value.map(String) : [];
}

/** The log of each partition as its leader has it (without one, as another replica does), and the offsets that groups have committed. */
function offsetsOf(look: Look): Chart {
  const brokers = look.nodes.flatMap((node) => brokerAt(look, node) ?? []);
  const readers = [...new Set(brokers.flatMap(({ groups }) => tableKeys(groups)))].toSorted();
  const names = new Set(brokers.flatMap(({ replicas }) => tableKeys(replicas)).filter((name) => !isInternal(name)));
  const leading = [...names].map((name) => {
    const holders = brokers.filter(({ replicas }) => tableGet(replicas, name));
    const holder = holders.find(({ id, metadata }) => tableGet(metadata.partitions, name)?.leader === id) ?? holders[0]!;
    return { name, log: tableGet(holder.replicas, name)!.log };
  });
  const committed = (reader: string, name: string): number | null => {
    const known = brokers.flatMap(({ offsets }) => tableGet(offsets, offsetKey(reader, name)) ?? []);
    return known.length === 0 ? null : Math.max(...known);
  };
  const logs = leading.map(({ name, log: { start, end } }) => ({ name, start, end, read: readers.map((reader) => committed(reader, name)) }));
  return { kind: 'readers', id: 'offsets', title: { key: 'kafka.chart.offsets' }, readers, logs: logs.toSorted((a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1)) };
}

/** Log end less committed offset, by what brokers append and consumers commit. */
export const kafkaLag: ChartFold = {
  name: 'kafka.lag-over-time',
  on: ['kafka.append', 'kafka.commit'],
  initial: { ends: emptyTable<number>(), committed: emptyTable<number>(), curves: [] },
  step(value, { effects, time }) {
    let { ends, committed, curves } = value as Behind;
    const seen = (partition: string): void => {
      curves = withPoint(curves, partition, [time, Math.max(0, (tableGet(ends, partition) ?? 0) - (tableGet(committed, partition) ?? 0))]);
    };
    for (const effect of effects) {
      if (effect.kind !== 'note') continue;
      if (effect.key === 'kafka.append') {
        const partition = String(effect.args['partition']);
        ends = tableSet(ends, partition, Number(effect.args['offset']) + Number(effect.args['records']));
        seen(partition);
      } else if (effect.key === 'kafka.commit') {
        const offsets = listOf(effect.args, 'offsets');
        for (const [at, partition] of listOf(effect.args, 'partitions').entries()) {
          committed = tableSet(committed, partition, Number(offsets[at]));
          seen(partition);
        }
      }
    }
    return { ends, committed, curves };
  },
  read: (value, _time, look) => ({ charts: [offsetsOf(look), { kind: 'lines', id: 'lag', title: { key: 'kafka.chart.lag' }, unit: 'count', lines: (value as Behind).curves }], warnings: [] }),
};
