/**
 * A partition's log as a value: batches in chunks that are shared by all states that hold them, so that appending one
 * copies a chunk and not the log.
 */
import { lastIndexWhere } from '../../../core/util/binary-search.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** A record: its offset within its batch, and its content. */
export type Entry = {
  readonly delta: number;
  readonly key: string;
  /** `origin` and `number` name a message of the workload. */
  readonly origin?: NodeId;
  readonly number?: number;
  /** For a record in `output`: the input message that it was produced for, and the group that handled that message. */
  readonly cause?: { readonly origin: NodeId; readonly number: number; readonly group: string };
  /** The content of a record in one of Kafka's internal topics. */
  readonly data?: Json;
  /** A record without a value, which deletes its key in a compacted topic. */
  readonly tombstone?: true;
  readonly bytes: number;
};

export type Batch = {
  /** Offset of its first record, given by the leader; 0 until then. */
  readonly base: number;
  /** How many offsets it takes. Compaction removes records, never their offsets. */
  readonly span: number;
  /** Epoch of the leader that appended it. */
  readonly epoch: number;
  readonly at: Nanoseconds;
  readonly bytes: number;
  /** The producer's id, and the sequence number of the batch's first record; −1 without idempotence. */
  readonly producer: number;
  readonly producerEpoch: number;
  readonly sequence: number;
  readonly transactional: boolean;
  /** A control batch only marks how a transaction of its producer ended. */
  readonly control: 'commit' | 'abort' | null;
  readonly entries: readonly Entry[];
  /** The time from which the cleaner removes the batch's tombstones; set by the first cleaning (KIP-534). */
  readonly deleteHorizon?: Nanoseconds;
};

export type Log = {
  /** The first offset that is kept, and the next one to be given (the log end offset). */
  readonly start: number;
  readonly end: number;
  readonly bytes: number;
  readonly chunks: readonly (readonly Batch[])[];
  /**
   * The log's segment files, oldest first. Retention deletes whole segments, and only closed ones are compacted; the
   * last is the active one.
   */
  readonly segments: readonly Segment[];
  /** Where each leader's batches begin (the leader epoch checkpoint, KIP-101). */
  readonly epochs: readonly { readonly epoch: number; readonly start: number }[];
  /** The offset up to which the log is compacted. */
  readonly cleaned: number;
  /**
   * Offsets of the newest transaction markers that retention has deleted. Kafka forgets them; the tape needs them to
   * count the messages that nobody read.
   */
  readonly deletedMarkers?: readonly number[];
};

export type Segment = { readonly base: number; readonly bytes: number; readonly newest: Nanoseconds };

const CHUNK = 32;
const DELETED_MARKERS_MAX = 4096;

export const emptyLog: Log = {
  start: 0,
  end: 0,
  bytes: 0,
  chunks: [],
  segments: [{ base: 0, bytes: 0, newest: 0 }],
  epochs: [],
  cleaned: 0,
};

export function endOf({ base, span }: Batch): number {
  return base + span;
}

/** The log with a batch at its end; a new segment begins where it does not fit into the active one. */
export function append(log: Log, batch: Batch, segmentBytes: number): Log {
  const last = log.chunks.at(-1);
  const chunks =
    last && last.length < CHUNK ? [...log.chunks.slice(0, -1), [...last, batch]] : [...log.chunks, [batch]];
  const active = log.segments.at(-1)!;
  const fits = active.bytes === 0 || active.bytes + batch.bytes <= segmentBytes;
  const segment = fits
    ? { base: active.base, bytes: active.bytes + batch.bytes, newest: batch.at }
    : { base: batch.base, bytes: batch.bytes, newest: batch.at };
  const isSameEpoch = batch.epoch === log.epochs.at(-1)?.epoch;
  return {
    start: log.start,
    end: endOf(batch),
    bytes: log.bytes + batch.bytes,
    chunks,
    segments: fits ? [...log.segments.slice(0, -1), segment] : [...log.segments, segment],
    epochs: isSameEpoch ? log.epochs : [...log.epochs, { epoch: batch.epoch, start: batch.base }],
    cleaned: log.cleaned,
    ...(log.deletedMarkers && { deletedMarkers: log.deletedMarkers }),
  };
}

/** The index of the last item that begins at or before the offset; 0 if none does. */
function placeOf<Item>(items: readonly Item[], offset: number, base: (item: Item) => number): number {
  const last = lastIndexWhere(items, (item) => base(item) <= offset);
  return Math.max(0, last);
}

/** The batches from this offset up to `end`, within `bytesMax`. The first batch is included whatever its size. */
export function read(log: Log, offset: number, end: number, bytesMax: number): readonly Batch[] {
  const batches: Batch[] = [];
  let bytes = 0;
  for (let chunk = placeOf(log.chunks, offset, (each) => each[0]!.base); chunk < log.chunks.length; chunk++) {
    const each = log.chunks[chunk]!;
    for (let at = batches.length === 0 ? placeOf(each, offset, ({ base }) => base) : 0; at < each.length; at++) {
      const batch = each[at]!;
      if (endOf(batch) <= offset) continue;
      if (endOf(batch) > end || (batches.length > 0 && bytes + batch.bytes > bytesMax)) return batches;
      batches.push(batch);
      bytes += batch.bytes;
    }
  }
  return batches;
}

export function allBatches(log: Log): readonly Batch[] {
  return log.chunks.flat();
}

function chunked(batches: readonly Batch[]): readonly (readonly Batch[])[] {
  const chunks: (readonly Batch[])[] = [];
  for (let at = 0; at < batches.length; at += CHUNK) chunks.push(batches.slice(at, at + CHUNK));
  return chunks;
}

/** The log without the records from offset `end` on. */
export function truncate(log: Log, end: number): Log {
  if (end >= log.end) return log;
  const batches = allBatches(log);
  const kept = batches.filter((batch) => endOf(batch) <= end);
  // Batches are never cut in two.
  const edge = Math.min(end, batches[kept.length]?.base ?? end);
  const [first, ...more] = log.segments;
  return {
    ...log,
    start: Math.min(log.start, edge),
    end: edge,
    bytes: bytesIn(kept),
    chunks: chunked(kept),
    segments: segmentsOf(kept, [
      { ...first!, base: Math.min(first!.base, edge) },
      ...more.filter(({ base }) => base < edge),
    ]),
    epochs: log.epochs.filter(({ start }) => start < edge),
    cleaned: Math.min(log.cleaned, edge),
  };
}

function bytesIn(batches: readonly Batch[]): number {
  return batches.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** The same segments, recomputed from these batches. */
function segmentsOf(batches: readonly Batch[], segments: readonly Segment[]): readonly Segment[] {
  return segments.map(({ base, newest }, at) => {
    const next = segments[at + 1]?.base ?? Infinity;
    const within = batches.filter((batch) => batch.base >= base && batch.base < next);
    return { base, bytes: bytesIn(within), newest: within.at(-1)?.at ?? newest };
  });
}

/** The log without its `count` oldest segments; the active one stays. */
export function dropSegments(log: Log, count: number): Log {
  const segments = log.segments.slice(Math.min(count, log.segments.length - 1));
  const start = segments[0]!.base;
  if (start <= log.start) return log;
  const chunks = log.chunks.flatMap((chunk) => {
    if (endOf(chunk.at(-1)!) <= start) return [];
    return chunk[0]!.base >= start ? [chunk] : [chunk.filter(({ base }) => base >= start)];
  });
  const dropped = log.segments
    .slice(0, log.segments.length - segments.length)
    .reduce((sum, { bytes }) => sum + bytes, 0);
  const epochs = log.epochs.filter((_entry, at) => (log.epochs[at + 1]?.start ?? Infinity) > start);
  const deletedMarkers = markersIn(log, 0, start).slice(-DELETED_MARKERS_MAX);
  return {
    start,
    end: log.end,
    bytes: log.bytes - dropped,
    chunks,
    segments,
    epochs,
    cleaned: Math.max(log.cleaned, start),
    ...(deletedMarkers.length > 0 && { deletedMarkers }),
  };
}

/** The offsets of the transaction markers from `from` up to `end`. */
export function markersIn(log: Log, from: number, end: number): readonly number[] {
  const kept = read(log, from, end, Infinity).flatMap(({ control, base }) => (control ? [base] : []));
  return [...(log.deletedMarkers ?? []).filter((offset) => offset >= from && offset < end), ...kept];
}

/** Replaces the batches before `cleaned` with their compacted versions, which keep their offsets. */
export function replaceCleaned(log: Log, batches: readonly Batch[], cleaned: number): Log {
  const all = [...batches, ...allBatches(log).filter(({ base }) => base >= cleaned)];
  return { ...log, bytes: bytesIn(all), chunks: chunked(all), segments: segmentsOf(all, log.segments), cleaned };
}

/** The epoch of the last batch; −1 in an empty log. */
export function lastEpoch({ epochs }: Log): number {
  return epochs.at(-1)?.epoch ?? -1;
}

/** The newest epoch up to this one that the log knows, and where it ends (KIP-279). */
export function endOfEpoch({ epochs, end }: Log, epoch: number): { readonly epoch: number; readonly end: number } {
  const at = epochs.findLastIndex((entry) => entry.epoch <= epoch);
  return { epoch: epochs[at]?.epoch ?? -1, end: epochs[at + 1]?.start ?? end };
}
