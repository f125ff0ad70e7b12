/** Kafka's guarantees as checks, and its metrics. */
import { isNote } from '../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView } from '../../../core/model/invariant.ts';
import {
  emptyTable,
  tableFirst,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../../core/util/table.ts';
import { joinNames } from '../../../core/util/names.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { configOf, stateOf, isEventOf, offUnless, triedBy } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { untilChanged } from '../delivery/delivery.ts';
import { read, type Log, type Batch } from './log.ts';
import { offsetKey, replicatedOffset } from './broker/offsets.ts';
import { isRegistered, partitionsIn } from './metadata.ts';
import { subscriptionOf, topicOf, topicSetting } from './topics.ts';
import type { Message } from './messages.ts';
import { isIdempotent } from './clients/producer-state.ts';
import { kafka } from './protocol.ts';
import type { BrokerState, Config, Replica, State } from './state.ts';
import { worldMetric } from '../../shared/folds/headline.ts';
import { checkEvents, checkNotes } from '../../shared/folds/checks.ts';
import { numberKey } from '../../shared/streams/message-id.ts';

export function brokerAt(worldView: WorldView, node: NodeId): BrokerState | undefined {
  const state = stateOf(kafka, worldView, node);
  return state?.role === 'broker' ? state : undefined;
}

function logAt(worldView: WorldView, node: NodeId, partition: string): Log | undefined {
  const broker = brokerAt(worldView, node);
  return broker && tableGet(broker.replicas, partition)?.log;
}

/** The batch that contains an offset; undefined if the offset is deleted or not written yet. */
function batchAt(log: Log, offset: number): Batch | undefined {
  const [batch] = read(log, offset, log.end, 0);
  return batch && batch.base <= offset ? batch : undefined;
}

// ── Durability ──

/** A batch is known by its offset and the epoch of the leader that appended it. */
type Mark = { readonly offset: number; readonly epoch: number };
/** By partition, the newest batch that was reported to a client; null once the guarantee is void. */
type Marks = Table<Mark> | null;

function messageOf(event: TapeEvent): Message | null {
  return isEventOf(kafka, event) && event.input.kind === 'receive' ? event.input.message : null;
}

function later(marks: Table<Mark>, partition: string, mark: Mark): Table<Mark> {
  const known = tableGet(marks, partition);
  return known && (known.epoch > mark.epoch || (known.epoch === mark.epoch && known.offset >= mark.offset))
    ? marks
    : tableSet(marks, partition, mark);
}

/**
 * Whether the event voids the promise: Kafka confirms without flushing, so a power failure may lose confirmed batches.
 */
function isVoid({ input }: TapeEvent): boolean {
  const action = input.kind === 'intervention' ? input.intervention.do : null;
  return action?.kind === 'crash' && (action.disk ?? 'kept') !== 'kept';
}

/** A new leader must have the newest batch that was reported to a client. */
function missingAt(marks: Table<Mark>, event: TapeEvent, worldView: WorldView): NoteArgs | null {
  for (const { node, partition } of notesOf(event, 'kafka.lead')) {
    const mark = tableGet(marks, partition);
    const log = logAt(worldView, node, partition);
    if (mark && log && mark.offset >= log.start && batchAt(log, mark.offset)?.epoch !== mark.epoch) {
      return { node, partition, offset: mark.offset };
    }
  }
  return null;
}

function mayElectUncleanly(worldView: WorldView, node: NodeId, partition: string): boolean {
  return topicSetting(configOf(kafka, worldView, node)!, topicOf(partition), 'unclean.leader.election.enable');
}

/** @param told finds the batches that a message reports to its receiver as durable */
function staysWritten(
  name: string,
  source: string,
  told: (marks: Table<Mark>, message: Message, event: TapeEvent, worldView: WorldView) => Table<Mark>,
): Invariant {
  const isJudged = (event: TapeEvent, worldView: WorldView): boolean =>
    isEventOf(kafka, event) &&
    notesOf(event, 'kafka.lead').some(({ partition }) => !mayElectUncleanly(worldView, event.node, partition));
  return triedBy<Marks>(isJudged, {
    name,
    source,
    on: ['receive', 'told', 'intervention'],
    initial: emptyTable<Mark>(),
    step(marks, event, worldView, broken) {
      if (marks === null || isVoid(event)) return null;
      const message = messageOf(event);
      if (message) return told(marks, message, event, worldView);
      const missing = event.process === 'kafka' ? missingAt(marks, event, worldView) : null;
      if (missing && !mayElectUncleanly(worldView, event.node!, String(missing['partition']))) broken(missing);
      return marks;
    },
  });
}

const confirmedStays = staysWritten(
  'kafka.confirmed',
  'Kafka documentation, Design, "Replicated Logs": a committed message is not lost as long as one in-sync replica is alive',
  (marks, message, { node, input }, worldView) => {
    if (message.kind !== 'ProduceResponse' || input.kind !== 'receive' || node === null) return marks;
    if (configOf(kafka, worldView, node)?.acks !== 'all') return marks;
    return message.results.reduce((after, { partition, error, offset }) => {
      const log = error === 'NONE' ? logAt(worldView, input.from, partition) : undefined;
      const batch = log && batchAt(log, offset);
      return batch ? later(after, partition, { offset, epoch: batch.epoch }) : after;
    }, marks);
  },
);

const readStays = staysWritten(
  'kafka.high-watermark',
  'Kafka documentation, Design, "Replicated Logs": only committed messages are given to consumers, so none that was read is lost',
  (marks, message) => {
    if (message.kind !== 'FetchResponse' || message.replica) return marks;
    return message.partitions.reduce((after, { partition, batches }) => {
      const last = batches.at(-1);
      return last ? later(after, partition, { offset: last.base, epoch: last.epoch }) : after;
    }, marks);
  },
);

// ── Order and exactly-once ──

/** How many offsets are searched backwards for the previous batch of the same producer. */
const BEFORE = 64;

/** A partition holds a producer's messages in the order of sending, each once. */
const inOrder = checkNotes('kafka.append', {
  name: 'kafka.order',
  source:
    'KIP-98, "Idempotent Producer Guarantees": every message is persisted exactly once, in the order in which the producer sent it',
  isOff: offUnless(kafka, isIdempotent),
  violation({ partition, offset }, { node }, worldView) {
    const log = logAt(worldView, node!, partition);
    const [added] = log ? read(log, offset, log.end, 0) : [];
    if (!log || !added || added.producer < 0) return null;
    const before = read(log, Math.max(log.start, offset - BEFORE), offset, Infinity).findLast(
      (batch) =>
        batch.control === null && batch.producer === added.producer && batch.producerEpoch === added.producerEpoch,
    );
    const first = added.entries[0];
    const last = before?.entries.at(-1);
    if (!first || !last || before!.sequence + before!.span <= added.sequence) return null;
    return { node, partition, offset, origin: first.origin!, number: first.number!, before: last.number! };
  },
});

/** A follower's records equal its leader's at the same offsets. */
const sameLogs = checkEvents({
  name: 'kafka.same-log',
  source: 'KIP-101: the logs of a leader and its followers do not diverge',
  on: ['receive'],
  check(event, worldView, broken) {
    const message = messageOf(event);
    const { node, input } = event;
    if (message?.kind !== 'FetchResponse' || !message.replica || input.kind !== 'receive' || node === null) return;
    for (const { partition, batches } of message.partitions) {
      const own = batches[0] && logAt(worldView, node, partition);
      const leader = batches[0] && logAt(worldView, input.from, partition);
      if (!own || !leader) continue;
      // A diverged log ends before the first batch, or within it.
      const offset = [batches[0]!.base - 1, batches[0]!.base].find((at) => {
        const here = batchAt(own, at);
        const there = batchAt(leader, at);
        return here && there && here.epoch !== there.epoch;
      });
      if (offset !== undefined) broken({ node, partition, offset, leader: input.from });
    }
  },
});

/** For how many messages the partition and offset are remembered. */
const REMEMBERED = 512;

/** A transactional consume-transform-produce program outputs each message exactly once. */
const once: Invariant<Table<string>> = {
  name: 'kafka.once',
  source: 'KIP-98: with transactions, what is read, worked on and written happens exactly once',
  isOff: (worldView) =>
    offUnless(kafka, (config) => config['isolation.level'] === 'read_committed')(worldView) ||
    offUnless(kafka, (config) => config['transactional.id'] !== '')(worldView),
  on: ['broker.deliver'],
  initial: emptyTable<string>(),
  step(value, { node, effects }, worldView, broken) {
    let places = value;
    const reader = node === null ? undefined : configOf(kafka, worldView, node);
    if (reader?.['isolation.level'] !== 'read_committed') return value;
    for (const effect of effects) {
      if (!isNote(effect, 'broker.deliver')) continue;
      const { causeOrigin: origin, causeNumber: number, causeGroup, partition, offset } = effect.args;
      if (origin === undefined || number === undefined || causeGroup === undefined) continue;
      if (configOf(kafka, worldView, effect.args.origin)?.['transactional.id'] === '') continue;
      const name = `${numberKey(number)} ${joinNames([origin, causeGroup], ' ')}`;
      const place = `${partition} ${offset}`;
      const known = tableGet(places, name);
      if (known !== undefined && known !== place) broken({ node, origin, number });
      places = tableSet(places, name, place);
      if (places.size > REMEMBERED) places = tableRemove(places, tableFirst(places)!.key);
    }
    return places;
  },
};

export const kafkaInvariants: readonly Invariant[] = [
  untilChanged(['acks'], { ...confirmedStays, isOff: offUnless(kafka, ({ acks }) => acks === 'all') }),
  readStays,
  inOrder,
  triedBy((event) => {
    const message = messageOf(event);
    return message?.kind === 'FetchResponse' && message.replica;
  }, sameLogs),
  once,
];

// ── Metrics ──

/** A group's committed offset: from its coordinator or, while it has none, from any broker. */
export function committedOffset(brokers: readonly BrokerState[], group: string, partition: string): number | null {
  const coordinators = brokers.filter(({ groups }) => tableGet(groups, group));
  const key = offsetKey(group, partition);
  let highest: number | null = null;
  for (const broker of coordinators.length > 0 ? coordinators : brokers) {
    const offset = replicatedOffset(broker, key);
    if (offset !== undefined) highest = Math.max(highest ?? offset, offset);
  }
  return highest;
}

/** The topics that each group reads. Without consumers, the brokers' own settings name a group and its topic. */
function subscriptions(worldView: WorldView, broker: NodeId): ReadonlyMap<string, readonly string[]> {
  const own = configOf(kafka, worldView, broker)!;
  const readers = worldView.nodes
    .filter((node) => configOf(kafka, worldView, node)?.consumers.includes(node))
    .map((node) => configOf(kafka, worldView, node)!);
  const groups = new Map<string, readonly string[]>();
  for (const config of readers.length > 0 ? readers : [own]) {
    groups.set(config['group.id'], [...(groups.get(config['group.id']) ?? []), ...subscriptionOf(config)]);
  }
  return groups;
}

/** A broker that has restarted serves its logs only once it is registered again. */
function isAway(broker: BrokerState | null | undefined): boolean {
  return !broker || (!isRegistered(broker) && tableValues(broker.replicas).some(({ log }) => log.end > 0));
}

type Lag = { readonly group: string; readonly partition: string; readonly lag: number };

/**
 * The high watermark less the committed offset, for each group and each partition that it reads. It is unknown while
 * a broker is down and a group has no coordinator: the group's offsets may be on that broker alone.
 */
export function lagsIn(worldView: WorldView): readonly Lag[] | null {
  const brokers = worldView.nodes.map((node) => brokerAt(worldView, node)).filter((broker) => broker !== undefined);
  const [any] = brokers;
  if (!any) return null;
  const groups = [...subscriptions(worldView, any.id)];
  const isCoordinated = ([group]: (typeof groups)[number]): boolean =>
    brokers.some((broker) => tableGet(broker.groups, group));
  const isBrokerDown = configOf(kafka, worldView, any.id)!.brokers.some((node) => isAway(brokerAt(worldView, node)));
  if (isBrokerDown && !groups.every(isCoordinated)) return null;
  const lags: Lag[] = [];
  for (const [group, topics] of groups) {
    for (const partition of partitionsIn(any.metadata, topics)) {
      lags.push({ group, partition, lag: lagOf(brokers, group, partition) });
    }
  }
  return lags;
}

/** The lag of one consumer's group, by which KEDA scales it. */
export function lagOfGroup(states: readonly State[], config: Config): number | null {
  const brokers = states.filter((state) => state.role === 'broker');
  const partitions = brokers[0] && partitionsIn(brokers[0].metadata, subscriptionOf(config));
  return partitions?.reduce((sum, partition) => sum + lagOf(brokers, config['group.id'], partition), 0) ?? null;
}

export const consumerLag = worldMetric(
  'consumerLag',
  (worldView) => lagsIn(worldView)?.reduce((sum, { lag }) => sum + lag, 0) ?? null,
);

/** A replaced leader may still believe that it leads, so the newest metadata decides. */
export function leaderAmong(brokers: readonly BrokerState[], partition: string): BrokerState | undefined {
  let leader: BrokerState | undefined;
  let newest = -Infinity;
  for (const broker of brokers) {
    const known = tableGet(broker.metadata.partitions, partition);
    if (known?.leader !== broker.id || known.version < newest) continue;
    leader = broker;
    newest = known.version;
  }
  return leader;
}

function lagOf(brokers: readonly BrokerState[], group: string, partition: string): number {
  const leading = leaderAmong(brokers, partition);
  const committed = committedOffset(brokers, group, partition) ?? 0;
  const lagAt = (replica: Replica | undefined, shared: number): number =>
    replica ? Math.max(0, Math.max(replica.highWatermark, shared) - Math.max(committed, replica.log.start)) : 0;
  if (leading) return lagAt(tableGet(leading.replicas, partition), 0);
  // Followers learn the high watermark late. While the leader is down, the records common to the ISR are used instead.
  const inSync = brokers
    .filter(({ id, metadata }) => tableGet(metadata.partitions, partition)?.isr.includes(id))
    .flatMap(({ replicas }) => tableGet(replicas, partition) ?? []);
  const shared = inSync.length > 0 ? Math.min(...inSync.map(({ log }) => log.end)) : 0;
  return Math.max(0, ...brokers.map(({ replicas }) => lagAt(tableGet(replicas, partition), shared)));
}
