/**
 * The transaction coordinator: the broker that leads the partition of `__transaction_state` to which a
 * `transactional.id` hashes. It tracks a transaction's partitions, decides its outcome, and has a marker written to
 * each of them (KIP-98).
 */
import type { Json } from '../../../../core/util/json.ts';
import { tableForEach, tableGet, tableSet } from '../../../../core/util/table.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { nextRequest } from '../connections.ts';
import { allBatches, read } from '../log.ts';
import { leads } from '../metadata.ts';
import { coordinatorPartition, isOf, OFFSETS, topicOf } from '../topics.ts';
import { noteLost, readersOf } from '../readers.ts';
import { applyTransaction } from './offsets.ts';
import { appendTo, isUnderMinIsr, wrote } from './producing.ts';
import { batchOf, ownBatch, recordBytes } from '../records.ts';
import type { ResponseBody, RequestBody, ErrorName } from '../messages.ts';
import type { BrokerState, Process, Transaction } from '../state.ts';

type Of<Kind extends RequestBody['kind']> = Extract<RequestBody, { kind: Kind }>;

/**
 * The interval of the check for timed-out transactions (`transaction.abort.timed.out.transaction.cleanup.interval.ms`).
 */
export const LATE: Nanoseconds = 10 * SECOND;

/** Producer ids come in blocks of a thousand, one block per incarnation of a broker. */
const BLOCK = 1000;

export function nextProducerId({ config, id }: Process, { incarnation, producers }: BrokerState): number {
  return (incarnation * config.brokers.length + config.brokers.indexOf(id)) * BLOCK + producers;
}

/** Writes a transaction's state to `__transaction_state`. */
function remember(self: Process, before: BrokerState, name: string, transaction: Transaction): BrokerState {
  const partition = coordinatorPartition('transaction', name, self.config);
  const data: Json = transaction;
  const [state] = appendTo(
    self,
    { ...before, transactions: tableSet(before.transactions, name, transaction) },
    partition,
    ownBatch(self, [{ key: name, data }]),
    false,
  );
  return wrote(self, state, [partition], null);
}

/** A coordinator that cannot commit its own records (`transaction.state.log.min.isr`) decides nothing. */
function coordinates(self: Process, state: BrokerState, name: string): boolean {
  const partition = coordinatorPartition('transaction', name, self.config);
  return leads(state, partition) && !isUnderMinIsr(self, state, partition);
}

/**
 * InitProducerId. The new epoch fences the previous owner of the transactional id, whose open transaction is aborted
 * first.
 */
export function initTransactions(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  { transactional: name, timeout }: Of<'InitProducerId'>,
): BrokerState {
  const answer = (error: ErrorName, producer = -1, epoch = -1): void =>
    self.send(from, { kind: 'InitProducerIdResponse', id, error, producer, epoch });
  if (!coordinates(self, state, name)) {
    answer('NOT_COORDINATOR');
    return state;
  }
  const known = tableGet(state.transactions, name);
  if (known && known.phase !== 'Empty' && !known.phase.startsWith('Complete')) {
    answer('CONCURRENT_TRANSACTIONS');
    return known.phase === 'Ongoing' ? end(self, state, name, { ...known, epoch: known.epoch + 1 }, false) : state;
  }
  const next: Transaction = {
    producer: known?.producer ?? nextProducerId(self, state),
    epoch: (known?.epoch ?? -1) + 1,
    phase: 'Empty',
    partitions: [],
    since: 0,
    timeout,
    asked: null,
  };
  answer('NONE', next.producer, next.epoch);
  return remember(self, { ...state, producers: known ? state.producers : state.producers + 1 }, name, next);
}

/** The error with which a producer's request is rejected, or `NONE`. */
function refusal(
  self: Process,
  state: BrokerState,
  {
    transactional: name,
    producer,
    epoch,
  }: { readonly transactional: string; readonly producer: number; readonly epoch: number },
): ErrorName {
  if (!coordinates(self, state, name)) return 'NOT_COORDINATOR';
  const known = tableGet(state.transactions, name);
  return known?.producer === producer && known.epoch === epoch ? 'NONE' : 'INVALID_PRODUCER_EPOCH';
}

export function addPartitions(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  asked: Of<'AddPartitionsToTxn'>,
): BrokerState {
  const { transactional: name, partitions } = asked;
  const known = tableGet(state.transactions, name);
  const refused = refusal(self, state, asked);
  const error = refused === 'NONE' && known!.phase.startsWith('Prepare') ? 'CONCURRENT_TRANSACTIONS' : refused;
  self.send(from, { kind: 'AddPartitionsToTxnResponse', id, error, partitions });
  if (error !== 'NONE') return state;
  const open = known!.phase === 'Ongoing' ? known!.partitions : [];
  const all = [...open, ...partitions.filter((partition) => !open.includes(partition))];
  return remember(self, state, name, {
    ...known!,
    phase: 'Ongoing',
    partitions: all,
    since: known!.phase === 'Ongoing' ? known!.since : self.monotonic,
    asked: null,
  });
}

/** EndTxn. The coordinator responds only after every partition has written its marker. */
export function endTransaction(
  self: Process,
  state: BrokerState,
  from: NodeId,
  id: number,
  asked: Of<'EndTxn'>,
): BrokerState {
  const { transactional: name, commit } = asked;
  const known = tableGet(state.transactions, name);
  const error = refusal(self, state, asked);
  const isOver = known?.phase === (commit ? 'CompleteCommit' : 'CompleteAbort') || known?.phase === 'Empty';
  if (error !== 'NONE' || isOver) {
    self.send(from, { kind: 'EndTxnResponse', id, error });
    return state;
  }
  const waiting = { ...known!, asked: { from, id } };
  return known!.phase === 'Ongoing'
    ? end(self, state, name, waiting, commit)
    : mark(self, { ...state, transactions: tableSet(state.transactions, name, waiting) }, waiting);
}

/** Logs the decision before announcing it, so that it survives a change of coordinator. */
function end(self: Process, state: BrokerState, name: string, transaction: Transaction, commit: boolean): BrokerState {
  const decided: Transaction = { ...transaction, phase: commit ? 'PrepareCommit' : 'PrepareAbort' };
  self.note('kafka.decide', {
    node: self.id,
    transaction: name,
    partitions: decided.partitions,
    form: commit ? 'commit' : 'abort',
  });
  return mark(self, remember(self, state, name, decided), decided);
}

/** Has a commit or abort marker written to every partition of the transaction. */
function mark(self: Process, state: BrokerState, { partitions, producer, epoch, phase }: Transaction): BrokerState {
  let { lines } = state;
  for (const partition of partitions) {
    const leader = tableGet(state.metadata.partitions, partition)?.leader ?? null;
    if (leader === null) continue;
    const [next, id] = nextRequest(self, lines, leader);
    lines = next;
    self.send(leader, {
      kind: 'WriteTxnMarkers',
      id,
      producer,
      epoch,
      commit: phase === 'PrepareCommit',
      partitions: [partition],
    });
  }
  return { ...state, lines };
}

/** A marker is a record that takes an offset, but is invisible to applications. */
export function writeMarkers(
  self: Process,
  before: BrokerState,
  from: NodeId,
  id: number,
  { producer, epoch, commit, partitions }: Of<'WriteTxnMarkers'>,
): BrokerState {
  let state = before;
  const control = commit ? 'commit' : 'abort';
  const results = partitions.map((partition) => {
    const first =
      tableGet(tableGet(state.replicas, partition)?.written ?? { size: 0, chunks: [] }, String(producer))?.first ??
      null;
    const marker = batchOf(self.now, [{ delta: 0, key: '', bytes: recordBytes(0, 0, 4, 6) }], {
      producer,
      producerEpoch: epoch,
      transactional: true,
      control,
    });
    const [after, result] = appendTo(self, state, partition, marker, false);
    if (!commit && first !== null && result.error === 'NONE') noteAborted(self, after, partition, producer, first);
    state =
      isOf(OFFSETS, partition) && commit && first !== null && result.error === 'NONE'
        ? applyTransaction(after, partition, producer, first)
        : after;
    return result;
  });
  return wrote(self, state, partitions, {
    from,
    id,
    until: self.monotonic + self.config['request.timeout.ms'] * MILLISECOND,
    results,
    instead: { kind: 'WriteTxnMarkersResponse', error: 'NONE', partitions, producer },
  });
}

function noteAborted(self: Process, state: BrokerState, partition: string, producer: number, first: number): void {
  const { log } = tableGet(state.replicas, partition)!;
  const readers = readersOf(self, topicOf(partition));
  const skipping = readers.filter(({ committedOnly }) => committedOnly);
  if (skipping.length === 0 && readers.length > 0) return;
  for (const batch of read(log, first, log.end, Infinity)) {
    if (batch.producer === producer) noteLost(self, batch.entries, skipping, 'aborted');
  }
}

/** One more partition has written its marker. After the last one the transaction is complete. */
export function marked(
  self: Process,
  state: BrokerState,
  { partitions, producer, error }: Extract<ResponseBody, { kind: 'WriteTxnMarkersResponse' }>,
): BrokerState {
  let after = state;
  tableForEach(state.transactions, (transaction, name) => {
    if (transaction.producer !== producer || !transaction.phase.startsWith('Prepare') || error !== 'NONE') return;
    const left = transaction.partitions.filter((partition) => !partitions.includes(partition));
    const { asked } = transaction;
    if (left.length > 0) {
      after = { ...after, transactions: tableSet(after.transactions, name, { ...transaction, partitions: left }) };
      return;
    }
    if (asked) self.send(asked.from, { kind: 'EndTxnResponse', id: asked.id, error: 'NONE' });
    after = remember(self, after, name, {
      ...transaction,
      phase: transaction.phase === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort',
      partitions: [],
      asked: null,
    });
  });
  return after;
}

/** Aborts transactions that have timed out, and resends the markers that are still unconfirmed. */
export function abortLate(self: Process, state: BrokerState): BrokerState {
  self.setTimer('transactions', LATE, true);
  let after = state;
  tableForEach(state.transactions, (transaction, name) => {
    if (!coordinates(self, state, name)) return;
    if (transaction.phase.startsWith('Prepare')) after = mark(self, after, transaction);
    else if (transaction.phase === 'Ongoing' && self.monotonic - transaction.since > transaction.timeout) {
      after = end(self, after, name, { ...transaction, epoch: transaction.epoch + 1 }, false);
    }
  });
  return after;
}

/** A new coordinator loads the transactions from its predecessor's log. */
export function loadTransactions(self: Process, state: BrokerState, partition: string): BrokerState {
  const log = tableGet(state.replicas, partition)?.log;
  if (!log) return state;
  let { transactions } = state;
  for (const { entries } of allBatches(log)) {
    for (const { key, data } of entries) {
      transactions = tableSet(transactions, key, { ...(data as Transaction), since: self.monotonic, asked: null });
    }
  }
  let after: BrokerState = { ...state, transactions };
  tableForEach(transactions, (transaction, name) => {
    if (transaction.phase.startsWith('Prepare') && coordinates(self, state, name)) {
      after = mark(self, after, transaction);
    }
  });
  return after;
}
