/**
 * Operations on a partition's replica, for leaders and followers alike: appending, and tracking each producer's state.
 */
import { emptyTable, tableForEach, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { allBatches, append, emptyLog, truncate, type Batch } from '../log.ts';
import type { Aborted, Replica, Written } from '../state.ts';

export const emptyReplica: Replica = {
  log: emptyLog,
  highWatermark: 0,
  written: emptyTable(),
  aborted: [],
  followers: [],
  epochStart: 0,
  asked: null,
};

/** Key by key: every fetch changes a replica, and a spread takes several times as long. */
export function replicaWith(replica: Replica, changes: Partial<Omit<Replica, 'epochStart' | 'asked'>>): Replica {
  return {
    log: changes.log ?? replica.log,
    highWatermark: changes.highWatermark ?? replica.highWatermark,
    written: changes.written ?? replica.written,
    aborted: changes.aborted ?? replica.aborted,
    followers: changes.followers ?? replica.followers,
    epochStart: replica.epochStart,
    asked: replica.asked,
  };
}

/** The number of batches remembered per producer: as many as it may have in flight (KIP-98). */
const REMEMBERED = 5;

/** The producer's state after this batch. */
function after(was: Written | undefined, batch: Batch): Written {
  const same = was?.epoch === batch.producerEpoch ? was : undefined;
  if (batch.control) return { epoch: batch.producerEpoch, batches: same?.batches ?? [], first: null };
  // A coordinator's transactional batches have no sequence numbers.
  if (batch.sequence < 0) {
    return { epoch: batch.producerEpoch, batches: same?.batches ?? [], first: was?.first ?? batch.base };
  }
  const entry = { sequence: batch.sequence, last: batch.sequence + batch.entries.length - 1, base: batch.base };
  return {
    epoch: batch.producerEpoch,
    batches: [...(same?.batches ?? []), entry].slice(-REMEMBERED),
    first: batch.transactional ? (was?.first ?? batch.base) : null,
  };
}

export function withBatch(replica: Replica, batch: Batch, segmentBytes: number): Replica {
  const log = append(replica.log, batch, segmentBytes);
  if (batch.producer < 0) return replicaWith(replica, { log });
  const key = String(batch.producer);
  const was = tableGet(replica.written, key);
  const aborted: readonly Aborted[] =
    batch.control === 'abort' && was && was.first !== null
      ? [...replica.aborted, { producer: batch.producer, first: was.first, last: batch.base }]
      : replica.aborted;
  return replicaWith(replica, { log, aborted, written: tableSet(replica.written, key, after(was, batch)) });
}

/** Truncates the replica at this offset, and rebuilds the producers' state from the remaining log. */
export function truncated(replica: Replica, end: number): Replica {
  if (end >= replica.log.end) return replica;
  const log = truncate(replica.log, end);
  const rest: Replica = { ...replica, written: emptyTable(), aborted: [] };
  const { written, aborted } = allBatches(log).reduce((before, batch) => withBatch(before, batch, Infinity), {
    ...rest,
    log: emptyLog,
  });
  return { ...replica, log, written, aborted, highWatermark: Math.min(replica.highWatermark, log.end) };
}

/** The last stable offset: all earlier transactions have ended, and `read_committed` stops here (KIP-98). */
export function lastStable({ written, highWatermark }: Replica): number {
  let stable = highWatermark;
  tableForEach(written, ({ first }) => {
    if (first !== null && first < stable) stable = first;
  });
  return stable;
}

/** Checks an idempotent producer's sequence number: the batch is the next one, a duplicate, or out of order. */
export function judge(
  written: Table<Written>,
  batch: Batch,
): { readonly is: 'next' } | { readonly is: 'known'; readonly base: number } | { readonly is: 'gap' | 'fenced' } {
  if (batch.producer < 0) return { is: 'next' };
  const was = tableGet(written, String(batch.producer));
  if (!was) return { is: 'next' };
  if (batch.producerEpoch < was.epoch) return { is: 'fenced' };
  if (batch.sequence < 0) return { is: 'next' };
  if (batch.producerEpoch > was.epoch) return { is: batch.sequence === 0 ? 'next' : 'gap' };
  const known = was.batches.find(
    ({ sequence, last }) => sequence === batch.sequence && last === batch.sequence + batch.entries.length - 1,
  );
  if (known) return { is: 'known', base: known.base };
  return { is: batch.sequence === (was.batches.at(-1)?.last ?? -1) + 1 ? 'next' : 'gap' };
}
