/**
 * Serves Produce requests: the leader appends the records, and answers once the replicas that `acks` requires have
 * them.
 */
import { extended } from '../../../../core/util/json.ts';
import { tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { brokerWith } from './changes.ts';
import { answerFetches } from './fetching.ts';
import { turnAway } from '../connections.ts';
import { leads } from '../metadata.ts';
import { topicOf, topicSetting } from '../topics.ts';
import { noteLost, readersOf } from '../readers.ts';
import { judge, withBatch, replicaWith } from './replica.ts';
import type { Batch } from '../log.ts';
import type { ErrorName, Message } from '../messages.ts';
import type { BrokerState, Partition, Process, WaitingProduce } from '../state.ts';

type Result = WaitingProduce['results'][number];

const NOWHERE = -1;

function refused(partition: string, error: ErrorName): Result {
  return { partition, error, offset: NOWHERE, end: 0, epoch: NOWHERE };
}

/** A partition with fewer replicas than `min.insync.replicas` needs all its replicas. */
export function neededOf({ config }: Pick<Process, 'config'>, partition: string, { replicas }: Partition): number {
  return Math.min(topicSetting(config, topicOf(partition), 'min.insync.replicas'), replicas.length);
}

export function isUnderMinIsr(self: Process, { metadata }: BrokerState, partition: string): boolean {
  const known = tableGet(metadata.partitions, partition);
  return known !== undefined && known.isr.length < neededOf(self, partition, known);
}

/** Why a topic rejects a batch (`UnifiedLog.analyzeAndValidateRecords`, `LogValidator.validateKey`). */
function invalidity({ config }: Process, topic: string, { bytes, entries }: Batch): ErrorName {
  if (entries[0]?.origin === undefined) return 'NONE';
  if (bytes > topicSetting(config, topic, 'max.message.bytes')) return 'MESSAGE_TOO_LARGE';
  const needsKeys = topicSetting(config, topic, 'cleanup.policy') !== 'delete';
  return needsKeys && entries.some(({ key }) => key === '') ? 'INVALID_RECORD' : 'NONE';
}

/** Appends a batch to a partition that this broker leads. */
export function appendTo(
  self: Process,
  state: BrokerState,
  partition: string,
  batch: Batch,
  isForAll: boolean,
): readonly [BrokerState, Result] {
  const replica = tableGet(state.replicas, partition);
  const known = tableGet(state.metadata.partitions, partition);
  if (!replica || !known || !leads(state, partition)) return [state, refused(partition, 'NOT_LEADER_OR_FOLLOWER')];
  if (isForAll && isUnderMinIsr(self, state, partition)) {
    const needed = neededOf(self, partition, known);
    self.note('kafka.too-few', { node: self.id, partition, inSync: known.isr.length, needed });
    return [state, refused(partition, 'NOT_ENOUGH_REPLICAS')];
  }
  const topic = topicOf(partition);
  const invalid = invalidity(self, topic, batch);
  if (invalid !== 'NONE') return [state, refused(partition, invalid)];
  const judged =
    batch.control || self.bug('sequence-unchecked') ? ({ is: 'next' } as const) : judge(replica.written, batch);
  const end = replica.log.end + batch.span;
  switch (judged.is) {
    case 'gap':
      return [state, refused(partition, 'OUT_OF_ORDER_SEQUENCE_NUMBER')];
    case 'fenced':
      return [state, refused(partition, 'INVALID_PRODUCER_EPOCH')];
    case 'known':
      self.note('kafka.known', { node: self.id, partition, offset: judged.base, sequence: batch.sequence });
      return [
        state,
        { partition, error: 'NONE', offset: judged.base, end: judged.base + batch.span, epoch: known.epoch },
      ];
    case 'next': {
      const own: Batch = { ...batch, base: replica.log.end, epoch: known.epoch };
      const segmentBytes = topicSetting(self.config, topic, 'segment.bytes');
      const replicas = tableSet(state.replicas, partition, withBatch(replica, own, segmentBytes));
      return [brokerWith(state, { replicas }), { partition, error: 'NONE', offset: own.base, end, epoch: known.epoch }];
    }
  }
}

export function produce(
  self: Process,
  state: BrokerState,
  from: NodeId,
  request: Extract<Message, { kind: 'Produce' }>,
): BrokerState {
  const { id, acks, batches } = request;
  let after = state;
  const results = batches.map(({ partition, batch }) => {
    const [next, result] = appendTo(self, after, partition, batch, acks === 'all');
    if (next !== after) noteAppended(self, next, from, partition, batch, result.offset);
    if (acks === '0') noteUnconfirmed(self, batch, result);
    after = next;
    return result;
  });
  const waiting: WaitingProduce = {
    from,
    id,
    until: self.monotonic + self.config['request.timeout.ms'] * MILLISECOND,
    results,
    instead: null,
  };
  const partitions = batches.map(({ partition }) => partition);
  if (acks === 'all') return wrote(self, after, partitions, waiting);
  if (acks === '1') answer(self, waiting, results);
  // With `acks=0`, an error closes the connection, which makes the producer refresh its metadata.
  else if (results.some(({ error }) => error !== 'NONE')) turnAway(self, from, request);
  return wrote(self, after, partitions, null);
}

/** With `acks=0` the producer gets no response, so only these notes record the outcome of its messages. */
function noteUnconfirmed(self: Process, { entries }: Batch, { partition, error, offset }: Result): void {
  const form = error === 'NOT_LEADER_OR_FOLLOWER' ? 'misdirected' : null;
  if (error !== 'NONE') return noteLost(self, entries, readersOf(self, topicOf(partition)), form);
  for (const { origin, number, delta } of entries) {
    const named = { node: self.id, origin: origin!, number: number!, group: '' };
    self.note('broker.store', { ...named, offset: offset + delta, lasting: null, waiting: null, form: 'log' });
  }
}

/** A broker that is not ready closes the connection. A producer with `acks=0` learns that too late. */
export function refuseEarly(self: Process, from: NodeId, message: Message): void {
  for (const { partition, batch } of message.kind === 'Produce' && message.acks === '0' ? message.batches : []) {
    noteUnconfirmed(self, batch, refused(partition, 'NOT_LEADER_OR_FOLLOWER'));
  }
  turnAway(self, from, message);
}

function noteAppended(
  self: Process,
  state: BrokerState,
  from: NodeId,
  partition: string,
  { entries }: Batch,
  offset: number,
): void {
  const inSync = tableGet(state.metadata.partitions, partition)?.isr.length ?? 0;
  const args = { node: self.id, producer: from, partition, offset, records: entries.length, inSync };
  const { key = '', number } = entries[0] ?? {};
  const isOneKeyed = entries.length === 1 && key !== '' && number !== undefined;
  self.note('kafka.append', isOneKeyed ? extended(args, { form: 'keyed', number, key } as const) : args);
}

/**
 * After an append: writes the partitions to disk without a flush (Kafka relies on replication), and serves waiting
 * requests.
 * @param waiting the request to answer once the append is committed
 */
export function wrote(
  self: Process,
  state: BrokerState,
  partitions: readonly string[],
  waiting: WaitingProduce | null,
): BrokerState {
  self.persist({ incarnation: state.incarnation, replicas: state.replicas }, false);
  return progressed(self, waiting ? withWaiting(self, state, waiting) : state, partitions);
}

export function withWaiting(self: Process, state: BrokerState, waiting: WaitingProduce): BrokerState {
  return waitOn(self, brokerWith(state, { produces: [...state.produces, waiting] }));
}

/** Sets the timer for the pending request that times out first. */
export function waitOn(self: Process, state: BrokerState): BrokerState {
  const first = Math.min(...state.produces.map(({ until }) => until));
  if (first < Infinity) self.setTimer('patience', Math.max(0, first - self.monotonic), true);
  return state;
}

/** After log ends have moved: advances the high watermarks, and answers the requests that waited for them. */
export function progressed(self: Process, state: BrokerState, partitions: readonly string[]): BrokerState {
  return answerFetches(self, settle(self, advance(self, state, partitions)));
}

/** A committed record is one that every in-sync replica has: the high watermark is the least of their log ends. */
function advance(self: Process, state: BrokerState, partitions: readonly string[]): BrokerState {
  let { replicas } = state;
  for (const partition of partitions) {
    const replica = tableGet(replicas, partition);
    const known = tableGet(state.metadata.partitions, partition);
    if (!replica || !known || known.leader !== self.id || replica.highWatermark === replica.log.end) continue;
    // Below `min.insync.replicas` nothing is committed, whatever `acks` is (KIP-966).
    if (isUnderMinIsr(self, state, partition)) continue;
    // A replica proposed for the ISR already counts, since the controller may have accepted it.
    const isr = replica.asked ? [...known.isr, ...replica.asked.isr] : known.isr;
    let least = replica.log.end;
    if (!self.bug('acknowledged-early')) {
      for (const { node, end } of replica.followers) if (end < least && isr.includes(node)) least = end;
    }
    if (least > replica.highWatermark) {
      replicas = tableSet(replicas, partition, replicaWith(replica, { highWatermark: least }));
    }
  }
  return replicas === state.replicas ? state : brokerWith(state, { replicas });
}

/** Answers the pending Produce requests that are committed or have failed. */
export function settle(self: Process, state: BrokerState): BrokerState {
  if (state.produces.length === 0) return state;
  const left = state.produces.filter((waiting) => {
    const results = waiting.results.map((result) => outcome(self, state, waiting, result));
    if (results.includes(null)) return true;
    answer(
      self,
      waiting,
      results.filter((result) => result !== null),
    );
    return false;
  });
  return left.length === state.produces.length ? state : brokerWith(state, { produces: left });
}

/** The final result of one partition; null while it is pending. */
function outcome(self: Process, state: BrokerState, { until }: WaitingProduce, result: Result): Result | null {
  if (result.error !== 'NONE') return result;
  const known = tableGet(state.metadata.partitions, result.partition);
  if (known?.leader !== self.id || known.epoch !== result.epoch) return { ...result, error: 'NOT_LEADER_OR_FOLLOWER' };
  if ((tableGet(state.replicas, result.partition)?.highWatermark ?? 0) >= result.end) {
    return isUnderMinIsr(self, state, result.partition)
      ? { ...result, error: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND' }
      : result;
  }
  return self.monotonic >= until ? { ...result, error: 'REQUEST_TIMED_OUT' } : null;
}

function answer(self: Process, { from, id, instead }: WaitingProduce, results: readonly Result[]): void {
  if (instead) {
    const hasFailed = results.some(({ error }) => error !== 'NONE');
    self.sendInBackground(from, { ...instead, id, error: hasFailed ? 'COORDINATOR_NOT_AVAILABLE' : instead.error });
  } else {
    self.send(from, {
      kind: 'ProduceResponse',
      id,
      results: results.map(({ partition, error, offset }) => ({ partition, error, offset })),
    });
  }
}
