/** A Kafka process's display, beside its node and in the inspector. */
import { tableForEach, tableGet, tableKeys, tableEntries } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { offsetKey, replicatedOffset } from './broker/offsets.ts';
import { isRegistered, registrationOf } from './metadata.ts';
import { isInternal, topicOf } from './topics.ts';
import type { Message } from './messages.ts';
import type { BrokerState, ClientState, ConsumerState, Partition, Replica, State, Taken } from './state.ts';
import { kafkaAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, highlightIf } from '../../shared/tables.ts';

/** The maximum numbers of cells per row, and of rows per table. */
const CELLS_MAX = 8;
const ROWS_MAX = 64;
/** The maximum number of cells for unhandled records, so that the row stays at the consumer's position. */
const OPEN_MAX = 3;

/** `orders-2` is shown as `P2`. */
function shortName(partition: string): string {
  return `P${partition.slice(partition.lastIndexOf('-') + 1)}`;
}

function hasSeveralTopics(partitions: readonly string[]): boolean {
  return new Set(partitions.filter((name) => !isInternal(name)).map(topicOf)).size > 1;
}

/** Names the partitions that a consumer reads: short names, unless they are of several topics. */
function namesFor(reading: ConsumerState['reading']): (partition: string) => string {
  return hasSeveralTopics(reading.map(({ partition }) => partition)) ? (partition) => partition : shortName;
}

function standing(id: string, { leader, isr }: Partition): 'leads' | 'in-sync' | 'out' {
  return leader === id ? 'leads' : isr.includes(id) ? 'in-sync' : 'out';
}

const looks = { leads: 'solid', 'in-sync': 'open', out: 'hatched' } as const;

/** The maximum numbers of records per row, and of characters per key. */
const RECORDS_MAX = 14;
const KEY_MAX = 8;

/** The end of a transaction takes an offset, like a record. */
const markers = { commit: '✓', abort: '✗' } as const;

/** The newest records, up to one more than a row shows. A record is `held` until all in-sync replicas have it. */
function newestRecords({ log, highWatermark }: Replica): readonly QueueCell[] {
  const from = -RECORDS_MAX - 1;
  const batches = log.chunks
    .slice(-2)
    .flatMap((chunk) => chunk.slice(from))
    .slice(from);
  const cells = batches.flatMap(({ base, entries, control }) =>
    entries.slice(from).map(({ key, origin, number = '', delta }): QueueCell => {
      const offset = base + delta;
      return {
        text: control ? markers[control] : key.slice(0, KEY_MAX) || String(number),
        offset,
        ...(origin && { origin, number: String(number) }),
        state: offset < highWatermark ? 'waits' : 'held',
      };
    }),
  );
  return cells.slice(from);
}

/** The partitions of the topic of which a broker has a copy, a row each. */
function partitionsOf(state: BrokerState): readonly Queue[] {
  const rows: Queue[] = [];
  tableForEach(state.metadata.partitions, (partition, name) => {
    const replica = tableGet(state.replicas, name);
    if (isInternal(name) || !replica || !partition.replicas.includes(state.id)) return;
    // Until it is registered, a restarted broker replays old metadata, and serves nobody.
    const how = isRegistered(state) ? standing(state.id, partition) : 'out';
    const cells = how === 'leads' ? newestRecords(replica) : [];
    rows.push({
      name,
      cells: cells.slice(-RECORDS_MAX),
      ...(cells.length > RECORDS_MAX && { hasEarlier: true }),
      isLog: true,
      epoch: partition.epoch,
      start: replica.log.start,
      length: replica.log.end,
      readable: replica.highWatermark,
      look: looks[how],
      says: { key: `kafka.says.${how}` },
    });
  });
  // Partitions of several topics need their whole names.
  return hasSeveralTopics(tableKeys(state.metadata.partitions))
    ? rows
    : rows.map((row) => ({
        ...row,
        name: shortName(row.name),
        title: { key: 'kafka.says.partition', args: { index: shortName(row.name).slice(1) } },
      }));
}

/** The committed offsets of the groups that this broker coordinates. Before a first commit, all is lag. */
function committedAt(broker: BrokerState): NonNullable<ProcessView['committed']> {
  const { groups, metadata } = broker;
  const partitions = tableKeys(metadata.partitions);
  const nameOf = hasSeveralTopics(partitions) ? (partition: string) => partition : shortName;
  return tableEntries(groups).flatMap(([group, { members }]) => {
    const offsets = partitions.map((partition) => replicatedOffset(broker, offsetKey(group, partition)));
    const begun = partitions.filter((_partition, at) => offsets[at] !== undefined);
    const read = [...members.flatMap(({ topics }) => topics), ...begun.map(topicOf)];
    return partitions.flatMap((partition, at) =>
      read.includes(topicOf(partition)) ? { log: nameOf(partition), offset: offsets[at] ?? 0 } : [],
    );
  });
}

/** Each partition's replicas, and this broker's offsets in it: two tables, as one would be too wide. */
function brokerPanels(state: BrokerState): readonly Panel[] {
  const own = tableKeys(state.replicas)
    .filter((name) => !isInternal(name))
    .slice(0, ROWS_MAX)
    .map((name) => ({ name, ...tableGet(state.metadata.partitions, name)!, ...tableGet(state.replicas, name)! }));
  const partitions = tablePanel('partitions', 'kafka.panel.partitions', own, [
    column('kafka.column.partition', ({ name }) => name),
    column('kafka.column.leader', ({ leader }) => (leader === null ? '–' : { value: leader, node: leader })),
    column('kafka.column.in-sync', ({ isr }) => ({ value: null, nodes: isr.map((node) => ({ node })) })),
    numberColumn('kafka.column.epoch', ({ epoch }) => epoch),
    highlightIf(({ leader }) => leader === state.id),
  ]);
  const offsets = tablePanel('offsets', 'kafka.panel.offsets', own, [
    column('kafka.column.partition', ({ name }) => name),
    numberColumn('kafka.column.start', ({ log }) => log.start),
    numberColumn('kafka.column.committed', ({ highWatermark }) => highWatermark),
    numberColumn('kafka.column.end', ({ log }) => log.end),
  ]);
  const tables = isRegistered(state) ? [partitions, offsets] : [offsets];
  return [...(own.length > 0 ? tables : []), ...groupPanels(state)];
}

/** The groups that this broker coordinates. */
function groupPanels({ groups }: BrokerState): readonly Panel[] {
  return tableEntries(groups).map(([group, { phase, generation, members }]) => {
    const title = { key: 'kafka.panel.group', args: { group, phase, generation } };
    return tablePanel(`group ${group}`, { title }, members.slice(0, ROWS_MAX), [
      nodeColumn('kafka.column.member', ({ node }) => node),
      column('kafka.column.reads', ({ partitions }) => partitions.join(' ')),
    ]);
  });
}

function countOf(records: readonly Taken[], of: string): number {
  return records.filter(({ partition }) => partition === of).length;
}

function consumerPanel({ reading, fetched, polled, uncommitted }: ConsumerState): Panel {
  const nameOf = namesFor(reading);
  return tablePanel('reading', 'kafka.panel.reading', reading, [
    column('kafka.column.partition', ({ partition }) => nameOf(partition)),
    numberColumn('kafka.column.committed-offset', ({ committed }) => (committed < 0 ? '–' : committed)),
    numberColumn('kafka.column.uncommitted', ({ partition }) => countOf(uncommitted, partition)),
    numberColumn('kafka.column.fetched', ({ partition }) => countOf([...polled, ...fetched], partition)),
    numberColumn('kafka.column.lag', ({ committed, end }) => (committed < 0 ? '–' : Math.max(0, end - committed))),
  ]);
}

function producerPanel({ produces }: ClientState): Panel | null {
  if (!produces || produces.queue.length === 0) return null;
  return tablePanel('batches', 'kafka.panel.batches', produces.queue.slice(0, ROWS_MAX), [
    column('kafka.column.partition', ({ partition }) => partition),
    numberColumn('kafka.column.messages', ({ entries }) => entries.length),
    numberColumn('kafka.column.sequence', ({ sequence }) => sequence ?? '–'),
    numberColumn('kafka.column.attempt', ({ attempts }) => attempts),
    highlightIf(({ flying }) => flying !== null),
  ]);
}

/** A consumer's records by partition: handled but uncommitted, and waiting. */
function readingOf({ reading, uncommitted, polled, fetched }: ConsumerState): readonly Queue[] {
  const nameOf = namesFor(reading);
  return reading.map(({ partition }) => {
    const of = (records: readonly Taken[], state: QueueCell['state']): readonly QueueCell[] =>
      records.flatMap((record) =>
        record.partition === partition ? [{ text: String(record.entry.number ?? record.offset), state }] : [],
      );
    const done = of(uncommitted, 'over');
    const open = [...of(polled.slice(0, 1), 'works'), ...of([...polled.slice(1), ...fetched], 'waits')];
    const says = {
      key: 'kafka.says.reading',
      args: {
        partition: nameOf(partition),
        fetched: countOf([...polled, ...fetched], partition),
      },
    };
    return {
      name: nameOf(partition),
      cells: [...done, ...open.slice(0, OPEN_MAX)].slice(-CELLS_MAX),
      length: done.length + open.length,
      says,
    };
  });
}

function projectClient(state: ClientState): ProcessView {
  const { produces, consumes } = state;
  if (!consumes) {
    return {
      glyph: 'producer',
      numbers: {
        sent: produces?.sent ?? 0,
        waiting: produces?.queue.reduce((sum, { entries }) => sum + entries.length, 0) ?? 0,
      },
    };
  }
  const numbers = {
    handled: consumes.handled,
    uncommitted: consumes.uncommitted.length,
    waiting: consumes.fetched.length,
    left: consumes.phase === 'left' ? 1 : 0,
  };
  // In a cooperative rebalance the consumer keeps its partitions.
  if (consumes.phase !== 'stable' && consumes.reading.length === 0) {
    return { glyph: 'consumer', numbers, says: { key: `kafka.says.${consumes.phase}` } };
  }
  return { glyph: 'consumer', numbers, queues: readingOf(consumes) };
}

function projectServer(state: BrokerState): ProcessView {
  const isActive = state.sessions.length > 0;
  const numbers = { controller: isActive ? 1 : 0 };
  if (registrationOf(state.metadata, state.id)) {
    return { glyph: 'broker', queues: partitionsOf(state), committed: committedAt(state), numbers };
  }
  return { glyph: 'controller', numbers, says: { key: isActive ? 'kafka.says.active' : 'kafka.says.standby' } };
}

export const kafkaPresenter: Presenter<State, Message> = {
  ...kafkaAppearance,
  project: (state) => (state.role === 'broker' ? projectServer(state) : projectClient(state)),
  ring: (state) => (state.role !== 'broker' && state.consumes && state.consumes.polled.length > 0 ? 'handled' : null),
  panels(state) {
    if (state.role === 'broker') return brokerPanels(state);
    return [...(state.consumes ? [consumerPanel(state.consumes)] : []), ...[producerPanel(state) ?? []].flat()];
  },
};
