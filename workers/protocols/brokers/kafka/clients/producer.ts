/** A producer: it gathers messages into a batch for each partition, and sends each batch until somebody has it. */
import { extended } from '../../../../core/util/json.ts';
import { appended } from '../../../../core/util/list.ts';
import { emptyTable, tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { keyed } from '../../delivery/notes.ts';
import { gapAfter, keyAt } from '../../workload.ts';
import type { Entry } from '../log.ts';
import { clientWith, producerWith } from './changes.ts';
import { anyBroker, ask, expanded, leaderOf, reachableLeader, refresh, seekLeader } from './client.ts';
import { isOf, partitionName, topicOf, topicSetting } from '../topics.ts';
import { hashOfKey, partitionOfKey } from './murmur2.ts';
import { batchOf, BATCH_HEAD, estimatedBytes, messageEntry, valueBytesOf } from '../records.ts';
import { forgetWork } from './consumer.ts';
import { noteLost, readersOf } from '../readers.ts';
import { kafkaSettings } from '../settings.ts';
import type { ResponseBody, ErrorName } from '../messages.ts';
import type { ClientState, Config, Pending, ProducerState, Process, Queued } from '../state.ts';
import type { NoteArgs } from '../../../../core/model/event.ts';

export const newProducer: ProducerState = {
  producer: null,
  epoch: 0,
  sent: 0,
  sequences: emptyTable(),
  queue: [],
  sticky: null,
  renumbers: false,
  coordinator: null,
  partitions: [],
  ending: 'no',
  waitsUntil: 0,
};

/**
 * Whether batches are numbered, so that none is appended twice. Kafka turns that off without `acks=all`, without
 * retries, and with more than five requests in flight.
 */
export function isIdempotent({
  'enable.idempotence': wanted,
  acks,
  retries,
  'max.in.flight.requests.per.connection': inFlight,
}: Config): boolean {
  return wanted && acks === 'all' && retries > 0 && inFlight <= 5;
}

/** Whether this program reads and writes in transactions. */
export function isTransactional({ id, config }: Pick<Process, 'id' | 'config'>): boolean {
  return config['transactional.id'] !== '' && config.output !== '' && config.consumers.includes(id);
}

export function beginProducing(self: Process, state: ClientState): ClientState {
  const wait = gapAfter(self, state.produces!.sent);
  if (wait !== null) self.setTimer('next', wait, self.config.messages === 0);
  return askForId(self, state);
}

function askForId(self: Process, state: ClientState): ClientState {
  const node = anyBroker(self, state);
  if (node === undefined || !isIdempotent(self.config) || isTransactional(self) || state.produces?.producer !== null) {
    return state;
  }
  if (state.pending.some(({ request }) => request.kind === 'InitProducerId')) return state;
  return ask(self, state, node, { kind: 'InitProducerId', transactional: '', timeout: 0 }, { foreground: true });
}

export function withProducer(state: ClientState, change: Partial<ProducerState>): ClientState {
  return state.produces ? clientWith(state, { produces: producerWith(state.produces, change) }) : state;
}

/** The workload's next message. */
export function produceNext(self: Process, state: ClientState): ClientState {
  const gap = gapAfter(self, state.produces!.sent + 1);
  if (gap !== null) self.setTimer('next', gap, self.config.messages === 0);
  return publish(self, state, keyAt(self.config, state.produces!.sent + 1));
}

/** @param bytes of its value; null: it has none, and is a tombstone */
export function publish(
  self: Process,
  state: ClientState,
  key: string,
  bytes: number | null = self.config.messageBytes,
): ClientState {
  return send(self, state, self.config.topic, { key }, bytes);
}

export function publishTo(self: Process, state: ClientState, topic: string, key: string): ClientState {
  return send(self, state, topic, { key }, self.config.messageBytes);
}

/** What a program writes to `output` for a message that it has handled. */
export function publishOutput(self: Process, state: ClientState, { key, origin, number }: Entry): ClientState {
  const { output, messageBytes, 'group.id': group } = self.config;
  return send(self, state, output, { key, cause: { origin: origin!, number: number!, group } }, messageBytes);
}

/** `KafkaProducer.send`. */
function send(
  self: Process,
  state: ClientState,
  topic: string,
  content: Pick<Entry, 'key' | 'cause'>,
  bytes: number | null,
): ClientState {
  const { key } = content;
  const number = state.produces!.sent + 1;
  // Message numbers must not repeat after a restart.
  self.persist(number);
  const counted = withProducer(state, { sent: number });
  const record = extended(content, { origin: self.id, number });
  const size = estimatedBytes(key, bytes ?? 0);
  const limit = self.config['max.request.size'];
  const after = size > limit ? counted : enqueue(self, counted, topic, record, bytes);
  const to = size > limit ? topic : after.produces!.queue.at(-1)!.partition;
  const readers = readersOf(self, topic);
  const groups = readers.map(({ group }) => group);
  const choice = key === '' || size > limit ? keyed(key) : hashed(key, partitionCount(self, counted, topic));
  self.note('broker.publish', { node: self.id, number, to, bytes: bytes ?? 0, groups, ...choice });
  if (bytes === null) self.note('kafka.tombstone', { node: self.id, partition: to, number, key });
  if (size > limit) {
    // `KafkaProducer.ensureValidRecordSize` throws `RecordTooLargeException`.
    self.note('kafka.too-large', { node: self.id, number, bytes: size, limit });
    noteLost(self, [record], readers, 'abandoned');
  }
  return drain(self, after);
}

export function noteAbandoned(self: Process, batches: readonly Queued[]): void {
  for (const { partition, entries } of batches) {
    noteLost(self, entries, readersOf(self, topicOf(partition)), 'abandoned');
  }
}

/** By the metadata, or by the client's own settings until the metadata has the topic. */
function partitionCount({ config }: Process, { leaders }: ClientState, topic: string): number {
  const known = leaders?.filter(({ partition }) => isOf(topic, partition)).length ?? 0;
  return known > 0 ? known : topicSetting(config, topic, 'partitions');
}

/** Messages that were queued for a wrong number of partitions are queued again. None of them has been sent. */
export function repartition(self: Process, before: ClientState, state: ClientState): ClientState {
  const { queue } = state.produces!;
  const isMisplaced = ({ partition }: Queued): boolean =>
    partitionCount(self, before, topicOf(partition)) !== partitionCount(self, state, topicOf(partition));
  const misplaced = queue.filter(isMisplaced);
  if (misplaced.length === 0) return state;
  return misplaced
    .flatMap(({ partition, entries }) => entries.map((entry) => ({ topic: topicOf(partition), entry })))
    .toSorted((a, b) => a.entry.number! - b.entry.number!)
    .reduce(
      (after, { topic, entry }) =>
        enqueue(self, after, topic, entry, entry.tombstone ? null : valueBytesOf(entry).value),
      withProducer(state, { queue: queue.filter((batch) => !misplaced.includes(batch)), sticky: null }),
    );
}

/** A message goes into the open batch of its partition, or begins a new one. */
function enqueue(
  self: Process,
  state: ClientState,
  topic: string,
  { key, origin, number, cause }: Pick<Entry, 'key' | 'origin' | 'number' | 'cause'>,
  bytes: number | null,
): ClientState {
  const { config } = self;
  const produces = state.produces!;
  const [partition, sticky] = partitionFor(self, state, topic, key);
  const open = produces.queue.findLast((batch) => batch.partition === partition);
  const entryIn = (batch: Queued | undefined) =>
    messageEntry(batch?.entries.length ?? 0, batch ? self.monotonic - batch.since : 0, key, origin!, number!, bytes);
  const fits =
    open &&
    open.sequence === null &&
    open.attempts === 0 &&
    open.flying === null &&
    open.bytes + entryIn(open).bytes <= config['batch.size'];
  const placed = entryIn(fits ? open : undefined);
  const entry = cause ? { ...placed, cause } : placed;
  const grown = fits
    ? extended(open, { entries: appended(open.entries, entry), bytes: open.bytes + entry.bytes })
    : newBatch(partition, entry, self.monotonic);
  // The newest stands last, also among batches of other partitions: nobody looks at their order.
  return withProducer(state, {
    queue: appended(
      produces.queue.filter((batch) => batch !== open || !fits),
      grown,
    ),
    sticky: sticky && { ...sticky, bytes: sticky.bytes + entry.bytes },
  });
}

function newBatch(partition: string, entry: Entry, now: Nanoseconds): Queued {
  return {
    partition,
    entries: [entry],
    bytes: BATCH_HEAD + entry.bytes,
    since: now,
    sequence: null,
    attempts: 0,
    flying: null,
    after: now,
  };
}

/**
 * A key always goes to the same partition. Without one, messages stay with a partition until they would fill a batch,
 * and then go to another (KIP-794).
 */
function partitionFor(
  self: Process,
  state: ClientState,
  topic: string,
  key: string,
): readonly [string, ProducerState['sticky']] {
  const { sticky, sent } = state.produces!;
  if (key !== '') return [partitionName(topic, partitionOfKey(key, partitionCount(self, state, topic))), sticky];
  if (sticky && sticky.bytes < self.config['batch.size'] && isOf(topic, sticky.partition)) {
    return [sticky.partition, sticky];
  }
  const all = Array.from({ length: partitionCount(self, state, topic) }, (_item, at) => partitionName(topic, at));
  // Partitions without a leader are passed over (`BuiltInPartitioner.nextPartition`).
  const available = all.filter((partition) => leaderOf(state, partition)?.leader !== null);
  const choices = available.length > 0 ? available : all;
  const partition = choices[self.draw(['partition', sent], choices.length)]!;
  return [partition, { partition, bytes: 0 }];
}

// ── Sending ──

/** Sends what is ready to those who lead: a batch that is full, has waited for `linger.ms`, or is sent again. */
export function drain(self: Process, before: ClientState): ClientState {
  const { config } = self;
  let state = before;
  const deadline = state.produces!.queue.reduce((first, batch) => Math.min(first, deadlineOf(config, batch)), Infinity);
  if (deadline <= self.monotonic) {
    return judged(self, state, (batch) =>
      deadlineOf(config, batch) <= self.monotonic ? 'REQUEST_TIMED_OUT' : undefined,
    );
  }
  if (deadline < Infinity) self.setTimer('delivery', deadline - self.monotonic);
  else self.clearTimer('delivery');
  const numbered = isIdempotent(config);
  if (numbered && state.produces!.producer === null) return askForId(self, state);
  if (state.produces!.renumbers) {
    if (state.produces!.queue.some(({ flying }) => flying !== null)) return state;
    state = renumbered(state);
  }
  const byLeader = new Map<NodeId, Queued[]>();
  let wake = Infinity;
  const seen = new Set<string>();
  const { queue } = state.produces!;
  for (const batch of queue) {
    if (batch.flying !== null || seen.has(batch.partition)) continue;
    // A transaction has to know first where it writes.
    if (isTransactional(self) && !state.produces!.partitions.includes(batch.partition)) continue;
    // Later batches of this partition wait behind this one.
    seen.add(batch.partition);
    const due = dueAt(self, batch, state);
    if (due > self.monotonic) {
      wake = Math.min(wake, due);
      continue;
    }
    const leader = reachableLeader(state, batch.partition);
    if (leader === null) state = seekLeader(self, state);
    else if (mayFollow(state, batch, leader, config)) byLeader.set(leader, [...(byLeader.get(leader) ?? []), batch]);
  }
  if (wake < Infinity) self.setTimer('linger', Math.max(0, wake - self.monotonic));
  for (const [leader, batches] of byLeader) state = sendTo(self, state, leader, batches);
  return byLeader.size > 0 ? drain(self, state) : state;
}

/**
 * When a batch fails, whether it waits, finds no leader or is in flight (KIP-91; `Sender.getExpiredInflightBatches`).
 */
function deadlineOf(config: Config, { since }: Queued): Nanoseconds {
  const { 'delivery.timeout.ms': timeout, 'linger.ms': linger, 'request.timeout.ms': request } = config;
  // The default grows to fit the other two (`KafkaProducer.configureDeliveryTimeout`).
  const isDefault = timeout === kafkaSettings['delivery.timeout.ms'].default;
  return since + (isDefault ? Math.max(timeout, linger + request) : timeout) * MILLISECOND;
}

/** `flush` and `close` send what waits for `linger.ms` at once. A program flushes before it commits by itself. */
function isFlushing(self: Process, { stopping, consumes }: ClientState): boolean {
  if (stopping) return true;
  if (!consumes || self.config.output === '' || consumes.polled.length > 0) return false;
  return consumes.uncommitted.length > 0 && (isTransactional(self) || !self.config['enable.auto.commit']);
}

/** A gap in the numbers would never close: the producer goes on in a new epoch, from 0. */
function renumbered(state: ClientState): ClientState {
  const { epoch, queue } = state.produces!;
  return withProducer(state, {
    epoch: epoch + 1,
    sequences: emptyTable(),
    renumbers: false,
    queue: queue.map((batch) => ({ ...batch, sequence: null })),
  });
}

function dueAt(self: Process, { partition, attempts, after, since, bytes }: Queued, state: ClientState): number {
  if (attempts > 0) return after;
  if (isFlushing(self, state)) return since;
  const { config } = self;
  const { queue } = state.produces!;
  const isFull =
    bytes >= config['batch.size'] || queue.findLast((other) => other.partition === partition)!.since !== since;
  return isFull ? since : since + config['linger.ms'] * MILLISECOND;
}

/**
 * No more requests than `max.in.flight.requests.per.connection`. A numbered batch does not overtake one that is under
 * way to somebody else.
 */
function mayFollow({ pending, produces }: ClientState, { partition }: Queued, leader: NodeId, config: Config): boolean {
  const produced = pending.filter(({ request }) => request.kind === 'Produce');
  if (produced.filter(({ to }) => to === leader).length >= config['max.in.flight.requests.per.connection']) {
    return false;
  }
  if (!isIdempotent(config)) return true;
  return produces!.queue.every(
    (other) =>
      other.partition !== partition ||
      other.flying === null ||
      produced.find(({ id }) => id === other.flying)?.to === leader,
  );
}

function sendTo(self: Process, state: ClientState, leader: NodeId, batches: readonly Queued[]): ClientState {
  const { acks } = self.config;
  const transactional = isTransactional(self) ? expanded(self.config['transactional.id'], self.id) : '';
  const { producer, epoch, queue } = state.produces!;
  let { sequences } = state.produces!;
  const numbered = isIdempotent(self.config);
  const sent = batches.map((queued) => {
    self.note(queued.attempts > 0 ? 'kafka.send-again' : 'kafka.send', {
      node: self.id,
      broker: leader,
      partition: queued.partition,
      records: queued.entries.length,
      attempt: queued.attempts + 1,
    });
    if (!numbered || queued.sequence !== null) return { ...queued, attempts: queued.attempts + 1 };
    const sequence = tableGet(sequences, queued.partition) ?? 0;
    sequences = tableSet(sequences, queued.partition, sequence + queued.entries.length);
    return { ...queued, sequence, attempts: queued.attempts + 1 };
  });
  const carried = sent.map(({ partition, entries, sequence }) => {
    const by =
      sequence === null
        ? {}
        : { producer: producer!, producerEpoch: epoch, sequence, transactional: transactional !== '' };
    return { partition, batch: batchOf(self.now, entries, by) };
  });
  const after = ask(
    self,
    state,
    leader,
    { kind: 'Produce', transactional, acks, batches: carried },
    { foreground: true, silent: acks === '0' },
  );
  // With `acks=0` nobody answers, and nobody asks what has become of it.
  if (acks === '0') {
    for (const { number } of sent.flatMap(({ entries }) => entries)) {
      self.note('broker.send', { node: self.id, number: number!, to: leader });
    }
  }
  const flying = acks === '0' ? [] : sent.map((queued): Queued => ({ ...queued, flying: after.pending.at(-1)!.id }));
  const next = queue.flatMap((queued) =>
    batches.includes(queued) ? (flying[batches.indexOf(queued)] ?? []) : [queued],
  );
  return withProducer(after, { sequences, queue: next });
}

// ── What comes of it ──

const retriable: ReadonlySet<ErrorName> = new Set([
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
]);

export function confirm(
  self: Process,
  state: ClientState,
  { id, at }: Pending,
  { results }: Extract<ResponseBody, { kind: 'ProduceResponse' }>,
): ClientState {
  const after = results.some(({ error }) => error === 'NOT_LEADER_OR_FOLLOWER') ? refresh(self, state) : state;
  return judged(self, after, (batch) => {
    const result = batch.flying === id ? results.find(({ partition }) => partition === batch.partition) : undefined;
    if (result?.error === 'NONE') {
      const took = (self.monotonic - at) / MILLISECOND;
      for (const { number, delta } of batch.entries) {
        const place = { partition: batch.partition, offset: result.offset + delta };
        self.note('broker.confirm', { node: self.id, number: number!, took, ...place });
      }
    }
    return result?.error;
  });
}

/** The broker has not answered, so whether it has these batches is unknown. */
export function unanswered(self: Process, state: ClientState, ids: readonly number[]): ClientState {
  return judged(self, state, ({ flying }) =>
    flying !== null && ids.includes(flying) ? 'REQUEST_TIMED_OUT' : undefined,
  );
}

/**
 * Batches leave the queue when they are confirmed or given up; the others of which something was heard are sent again
 * after `retry.backoff.ms`.
 */
function judged(self: Process, state: ClientState, outcome: (batch: Queued) => ErrorName | undefined): ClientState {
  let { renumbers } = state.produces!;
  let hasFailed = false;
  const queue = state.produces!.queue.flatMap((batch): readonly Queued[] => {
    const error = outcome(batch);
    if (error === undefined) return [batch];
    if (error === 'NONE') return [];
    // The leader lacks what was confirmed before: counting on would never fit.
    renumbers ||=
      error === 'OUT_OF_ORDER_SEQUENCE_NUMBER' &&
      batch === state.produces!.queue.find(({ partition }) => partition === batch.partition);
    const after = self.monotonic + backoffOf(self.config, batch.attempts);
    // A batch that is too large is split by `batch.size`, which makes the same batch again (`Sender.completeBatch`).
    const isRetriable = retriable.has(error) || (error === 'MESSAGE_TOO_LARGE' && batch.entries.length > 1);
    if (isRetriable && hasTime(self.config, batch, after)) return [{ ...batch, flying: null, after }];
    self.note('kafka.give-up', {
      node: self.id,
      partition: batch.partition,
      records: batch.entries.length,
      attempts: batch.attempts,
      error,
    });
    noteAbandoned(self, [batch]);
    hasFailed = true;
    renumbers ||= batch.sequence !== null;
    return [];
  });
  return hasFailed && isTransactional(self)
    ? startOver(self, withProducer(state, { queue }))
    : drain(self, withProducer(state, { queue, renumbers }));
}

/**
 * A transaction that lacks a batch must not be committed. Asking for a producer id again aborts it, and the program
 * reads on from its last commit.
 */
function startOver(self: Process, state: ClientState): ClientState {
  noteAbandoned(self, state.produces!.queue);
  const pending = state.pending.filter(({ request }) => !('transactional' in request));
  return forgetWork(self, { ...state, pending, produces: { ...newProducer, sent: state.produces!.sent } });
}

/** `retry.backoff.max.ms`. */
const BACKOFF_MAX = 1000;

/** The wait doubles with each attempt (KIP-580). */
function backoffOf({ 'retry.backoff.ms': first }: Config, attempts: number): Nanoseconds {
  return Math.min(BACKOFF_MAX, first * (1 << Math.min(Math.max(0, attempts - 1), 10))) * MILLISECOND;
}

/** A batch is retried until `retries` or `delivery.timeout.ms` is used up. */
function hasTime(config: Config, batch: Queued, after: Nanoseconds): boolean {
  return batch.attempts <= config.retries && after < deadlineOf(config, batch);
}

/** What `broker.publish` says of how a key picks its partition. */
function hashed(key: string, partitions: number): NoteArgs {
  return { form: 'hashed', key, hash: hashOfKey(key), partitions, index: partitionOfKey(key, partitions) };
}
