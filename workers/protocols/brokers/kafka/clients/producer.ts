/** A producer: it gathers messages into a batch for each partition, and sends each batch until somebody has it. */
import { emptyTable, tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { keyed } from '../../delivery/notes.ts';
import { gapAfter, keyAt } from '../../workload.ts';
import type { Entry } from '../log.ts';
import { anyBroker, ask, reachableLeader, RECONNECT, refresh, seekLeader } from './client.ts';
import { partitionName } from '../metadata.ts';
import { partitionOfKey } from './murmur2.ts';
import { batchOf, BATCH_HEAD, messageEntry } from '../records.ts';
import type { ResponseBody, ErrorName } from '../messages.ts';
import type { ClientState, Config, Pending, ProducerState, Process, Queued } from '../state.ts';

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
function isIdempotent({
  'enable.idempotence': wanted,
  acks,
  retries,
  'max.in.flight.requests.per.connection': inFlight,
}: Config): boolean {
  return wanted && acks === 'all' && retries > 0 && inFlight <= 5;
}

/** Whether this program reads and writes in transactions. */
export function isTransactional({ id, config }: Process): boolean {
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
  return state.produces ? { ...state, produces: { ...state.produces, ...change } } : state;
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
  const number = state.produces!.sent + 1;
  // Message numbers must not repeat after a restart.
  self.persist(number);
  const after = enqueue(
    self,
    withProducer(state, { sent: number }),
    self.config.topic,
    { key, origin: self.id, number },
    bytes,
  );
  const { partition } = after.produces!.queue.findLast(({ entries }) => entries.at(-1)?.number === number)!;
  self.note('broker.publish', { node: self.id, number, to: partition, bytes: bytes ?? 0, ...keyed(key) });
  if (bytes === null) self.note('kafka.tombstone', { node: self.id, partition, number, key });
  return drain(self, after);
}

/** A message goes into the open batch of its partition, or begins a new one. */
export function enqueue(
  self: Process,
  state: ClientState,
  topic: string,
  { key, origin, number }: { readonly key: string; readonly origin: NodeId; readonly number: number },
  bytes: number | null = self.config.messageBytes,
): ClientState {
  const { config } = self;
  const produces = state.produces!;
  const [partitionNumber, sticky] = partitionFor(self, produces, key);
  const partition = partitionName(topic, partitionNumber);
  const open = produces.queue.findLast((batch) => batch.partition === partition);
  const entryIn = (batch: Queued | undefined) =>
    messageEntry(batch?.entries.length ?? 0, batch ? self.monotonic - batch.since : 0, key, origin, number, bytes);
  const fits =
    open &&
    open.sequence === null &&
    open.attempts === 0 &&
    open.flying === null &&
    open.bytes + entryIn(open).bytes <= config['batch.size'];
  const entry = entryIn(fits ? open : undefined);
  const grown = fits
    ? { ...open, entries: [...open.entries, entry], bytes: open.bytes + entry.bytes }
    : newBatch(partition, entry, self.monotonic);
  // The newest stands last, also among batches of other partitions: nobody looks at their order.
  return withProducer(state, {
    queue: [...produces.queue.filter((batch) => batch !== open || !fits), grown],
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
  { sticky, sent }: ProducerState,
  key: string,
): readonly [number, ProducerState['sticky']] {
  const { 'num.partitions': count, 'batch.size': full } = self.config;
  if (key !== '') return [partitionOfKey(key, count), sticky];
  const stays = sticky && sticky.bytes < full ? sticky : { partition: self.draw(['partition', sent], count), bytes: 0 };
  return [stays.partition, stays];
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
  // A later deadline needs no timer yet: before it, an answer or the timeout of a request leads here again.
  if (deadline - self.monotonic <= config['request.timeout.ms'] * MILLISECOND + RECONNECT) {
    self.setTimer('delivery', deadline - self.monotonic, true);
  } else self.clearTimer('delivery');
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
    const due = dueAt(self, batch, queue);
    if (due > self.monotonic) {
      wake = Math.min(wake, due);
      continue;
    }
    const leader = reachableLeader(state, batch.partition);
    if (leader === null) state = seekLeader(self, state, batch.partition);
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
  return since + config['delivery.timeout.ms'] * MILLISECOND;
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

function dueAt(
  { config }: Process,
  { partition, attempts, after, since, bytes }: Queued,
  queue: readonly Queued[],
): number {
  if (attempts > 0) return after;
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
  const transactional = isTransactional(self) ? self.config['transactional.id'] : '';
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
    for (const number of sent.flatMap((queued) => ownIn(self, queued))) {
      self.note('broker.send', { node: self.id, number, to: leader });
    }
  }
  const flying = acks === '0' ? [] : sent.map((queued): Queued => ({ ...queued, flying: after.pending.at(-1)!.id }));
  const next = queue.flatMap((queued) =>
    batches.includes(queued) ? (flying[batches.indexOf(queued)] ?? []) : [queued],
  );
  return withProducer(after, { sequences, queue: next });
}

/** The numbers of a batch's messages, unless it is what a consumer writes for messages of others. */
function ownIn(self: Process, { entries }: Queued): readonly number[] {
  return entries.flatMap(({ origin, number }) => (origin === self.id ? [number!] : []));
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
    const error =
      batch.flying === id ? results.find(({ partition }) => partition === batch.partition)?.error : undefined;
    if (error === 'NONE') {
      for (const { number } of batch.entries) {
        self.note('broker.confirm', { node: self.id, number: number!, took: (self.monotonic - at) / MILLISECOND });
      }
    }
    return error;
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
  const after = self.monotonic + self.config['retry.backoff.ms'] * MILLISECOND;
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
    if (retriable.has(error) && hasTime(self.config, batch, after)) return [{ ...batch, flying: null, after }];
    self.note('kafka.give-up', {
      node: self.id,
      partition: batch.partition,
      records: batch.entries.length,
      attempts: batch.attempts,
      error,
    });
    for (const number of ownIn(self, batch)) {
      self.note('broker.lose', {
        node: self.id,
        origin: self.id,
        number,
        group: self.config['group.id'],
        form: 'abandoned',
      });
    }
    hasFailed = true;
    renumbers ||= batch.sequence !== null;
    return [];
  });
  return hasFailed && isTransactional(self)
    ? startOver(self, state)
    : drain(self, withProducer(state, { queue, renumbers }));
}

/**
 * A transaction that lacks a batch must not be committed. Asking for a producer id again aborts it, and the program
 * reads on from its last commit.
 */
function startOver(self: Process, state: ClientState): ClientState {
  self.clearTimer('handled');
  self.setTimer('join', 0, true);
  const pending = state.pending.filter(({ request }) => !('transactional' in request));
  return {
    ...state,
    pending,
    produces: newProducer,
    consumes: { ...state.consumes!, phase: 'unjoined', reading: [], fetched: [], polled: [], uncommitted: [] },
  };
}

/** A batch is retried until `retries` or `delivery.timeout.ms` is used up. */
function hasTime(config: Config, batch: Queued, after: Nanoseconds): boolean {
  return batch.attempts <= config.retries && after < deadlineOf(config, batch);
}
