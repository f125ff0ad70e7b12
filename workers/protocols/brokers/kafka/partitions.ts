/** A row for each partition, with the hash that placed the latest record, and the consumers that read it. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { QueueItem, QueueRow, QueuesDiagram } from '../../../core/model/presentation/diagram.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { configOf } from '../../shared/folds/access.ts';
import { eachNote } from '../../shared/folds/notes.ts';
import { consumersOf, partitionLogs } from './charts.ts';
import { read, type Log } from './log.ts';
import { kafka } from './protocol.ts';

/** The latest record that was published. `hash` is null without a key. */
type Latest = {
  readonly node: NodeId;
  readonly partition: string;
  readonly number: number;
  readonly hash: { readonly key: string; readonly partitions: number; readonly index: number } | null;
} | null;

const RECORDS_LISTED = 12;

const recordName = (key: string, number?: number): string => (number === undefined ? key : `${key} #${number}`.trim());

/** The latest record, if it is bound for this partition and has not arrived. */
function expectedIn(name: string, records: readonly QueueItem[], latest: Latest): readonly QueueItem[] {
  if (latest?.partition !== name) return [];
  const text = recordName(latest.hash?.key ?? '', latest.number);
  return records.some((record) => record.text === text) ? [] : [{ id: 'expected', text, look: 'open' }];
}

/** A record is pale once all its readers have fetched it. */
function recordsOf(name: string, log: Log, positions: readonly number[]): readonly QueueItem[] {
  const batches = read(log, Math.max(log.start, log.end - RECORDS_LISTED), log.end, Infinity);
  return batches.flatMap(({ base, entries, control }) =>
    (control ? [] : entries).map(({ delta, key, number }): QueueItem => {
      const offset = base + delta;
      const isRead = positions.length > 0 && positions.every((position) => offset < position);
      return { id: `${name} ${offset}`, text: recordName(key, number), note: offset, look: isRead ? 'pale' : 'solid' };
    }),
  );
}

function diagramOf(latest: Latest, worldView: WorldView): QueuesDiagram {
  const logs = partitionLogs(worldView);
  const topicOf = (name: string): string => name.slice(0, name.lastIndexOf('-'));
  const hasOneTopic = new Set(logs.map(({ name }) => topicOf(name))).size === 1;
  const rows = logs.map(({ name, log }): QueueRow => {
    const consumers = consumersOf(worldView, name);
    const records = recordsOf(
      name,
      log,
      consumers.map(({ position }) => position ?? 0),
    );
    const items = [...records, ...expectedIn(name, records, latest)];
    const key = records.some(({ look }) => look === 'pale') ? 'kafka.row.partition-read' : 'kafka.row.partition';
    return {
      title: { key, args: { name: hasOneTopic ? name.slice(topicOf(name).length + 1) : name } },
      hue: name,
      items,
      kept: 'newest',
      count: items.length + Math.max(0, Number(items[0]?.note ?? 0) - log.start),
      readers: consumers.map(({ node }) => node),
      ...(records.length > 0 && { notes: { key: 'kafka.row.offsets' } }),
    };
  });
  const reads = (node: NodeId): boolean => rows.some(({ readers }) => readers!.includes(node));
  const idle = worldView.nodes.filter(
    (node) => configOf(kafka, worldView, node)?.consumers.includes(node) && !reads(node),
  );
  const isFull = rows.every(({ readers }) => readers!.length > 0) && idle.every((node) => worldView.isUp(node));
  const row = logs.findIndex(({ name }) => name === latest?.partition);
  const args = latest?.hash;
  const sums = args
    ? [
        { key: 'kafka.row.hash', args },
        { key: 'kafka.row.modulo', args },
      ]
    : [{ key: 'kafka.row.keyless' }];
  return {
    kind: 'queues',
    rows,
    ...(latest && { source: { node: latest.node, sums, row: row < 0 ? null : row } }),
    ...(idle.length > 0 && {
      idle: {
        nodes: idle,
        why: { key: isFull ? 'kafka.row.none-left' : 'kafka.row.idle' },
      },
    }),
  };
}

export const partitionRows: ChartFold<Latest> = {
  part: 'diagrams',
  on: ['broker.publish'],
  initial: null,
  step: eachNote('broker.publish', (_before, { node, number, to, form, key, partitions, index }) => ({
    node,
    number,
    partition: String(to),
    hash: form === 'hashed' ? { key: String(key), partitions: Number(partitions), index: Number(index) } : null,
  })),
  read(latest, _time, worldView) {
    const shown = diagramOf(latest, worldView);
    return shown.rows.length === 0 || shown.rows.length > DRAWN_MAX ? {} : { diagrams: [shown] };
  },
};
