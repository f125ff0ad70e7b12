/**
 * What a broker does with its copy of a partition, whoever leads it: what it appends, and what it remembers of that.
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

/** Batches of each producer that are remembered: as many as it may have under way (KIP-98). */
const REMEMBERED = 5;

/** What is remembered of a producer after its next batch. */
function after(was: Written | undefined, batch: Batch): Written {
  const same = was?.epoch === batch.producerEpoch ? was : undefined;
  if (batch.control) return { epoch: batch.producerEpoch, batches: same?.batches ?? [], first: null };
  // Coordinators write in transactions without counting.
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
  if (batch.producer < 0) return { ...replica, log };
  const key = String(batch.producer);
  const was = tableGet(replica.written, key);
  const aborted: readonly Aborted[] =
    batch.control === 'abort' && was && was.first !== null
      ? [...replica.aborted, { producer: batch.producer, first: was.first, last: batch.base }]
      : replica.aborted;
  return { ...replica, log, aborted, written: tableSet(replica.written, key, after(was, batch)) };
}

/** The copy without what stands from this offset on; what is remembered of producers follows from the rest. */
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

/** Up to here every transaction has ended: whoever reads only what is committed reads no further (KIP-98). */
export function lastStable({ written, highWatermark }: Replica): number {
  let stable = highWatermark;
  tableForEach(written, ({ first }) => {
    if (first !== null && first < stable) stable = first;
  });
  return stable;
}

/** What becomes of a batch of a producer that counts: it is the next one, was appended before, or does not fit. */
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
