/**
 * A server's log as an immutable value: full chunks, shared between versions of the log, and a short tail, so that
 * appending copies only the tail. Indices begin at 1 (Raft paper, Figure 2). Entries that a snapshot has replaced are
 * dropped from the front.
 */
import { appended } from '../../../core/util/list.ts';
import type { Entry } from './state.ts';

export type Log = {
  /** Index and term of the last entry that a snapshot has replaced; 0 and 0 without one. */
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  /** Index of the first entry of `chunks[0]`: at most `snapshotIndex + 1`, because whole chunks are dropped. */
  readonly firstIndex: number;
  /** The full chunks, each of `CHUNK` entries. */
  readonly chunks: readonly (readonly Entry[])[];
  /** The entries after the last full chunk, fewer than `CHUNK`. */
  readonly tail: readonly Entry[];
  readonly lastIndex: number;
};

const CHUNK = 32;

export const emptyLog: Log = { snapshotIndex: 0, snapshotTerm: 0, firstIndex: 1, chunks: [], tail: [], lastIndex: 0 };

/** An empty log that continues after a snapshot with the given last index and term. */
export function logAfterSnapshot(index: number, term: number): Log {
  return { snapshotIndex: index, snapshotTerm: term, firstIndex: index + 1, chunks: [], tail: [], lastIndex: index };
}

/** The entry at an index; undefined if the index is beyond the log's end, or a snapshot has replaced the entry. */
export function entryAt(log: Log, index: number): Entry | undefined {
  if (index <= log.snapshotIndex || index > log.lastIndex) return undefined;
  const place = index - log.firstIndex;
  return chunkAt(log, place)[place % CHUNK];
}

/** The chunk, or the tail, that holds the entry at offset `place` from `firstIndex`. */
function chunkAt(log: Log, place: number): readonly Entry[] {
  return log.chunks[Math.floor(place / CHUNK)] ?? log.tail;
}

/**
 * The term of the entry at an index; 0 at index 0; undefined where it is not known (beyond the end, or within a
 * snapshot).
 */
export function termAt(log: Log, index: number): number | undefined {
  return index === log.snapshotIndex ? log.snapshotTerm : entryAt(log, index)?.term;
}

export function lastTerm(log: Log): number {
  return termAt(log, log.lastIndex) ?? 0;
}

/** The log with entries added at its end. */
export function appendToLog(log: Log, entries: readonly Entry[]): Log {
  if (entries.length === 0) return log;
  const { snapshotIndex, snapshotTerm, firstIndex } = log;
  const added = entries.length === 1 ? appended(log.tail, entries[0]!) : log.tail.concat(entries);
  const whole = added.length - (added.length % CHUNK);
  const lastIndex = log.lastIndex + entries.length;
  if (whole === 0) return { snapshotIndex, snapshotTerm, firstIndex, chunks: log.chunks, tail: added, lastIndex };
  const full: (readonly Entry[])[] = [];
  for (let at = 0; at < whole; at += CHUNK) full.push(added.slice(at, at + CHUNK));
  return {
    snapshotIndex,
    snapshotTerm,
    firstIndex,
    chunks: log.chunks.concat(full),
    tail: added.slice(whole),
    lastIndex,
  };
}

/** The log up to and including `index`. */
export function truncateAfter(log: Log, index: number): Log {
  if (index >= log.lastIndex) return log;
  const length = index - log.firstIndex + 1;
  const whole = Math.min(Math.floor(length / CHUNK), log.chunks.length);
  const tail = chunkAt(log, whole * CHUNK).slice(0, length - whole * CHUNK);
  const { snapshotIndex, snapshotTerm, firstIndex } = log;
  return { snapshotIndex, snapshotTerm, firstIndex, chunks: log.chunks.slice(0, whole), tail, lastIndex: index };
}

/** Discards the entries up to `index`, which a snapshot has replaced. `index` must be in the log. */
export function compactTo(log: Log, index: number): Log {
  const term = termAt(log, index);
  if (term === undefined) return log;
  const whole = Math.min(Math.floor((index + 1 - log.firstIndex) / CHUNK), log.chunks.length);
  const firstIndex = log.firstIndex + whole * CHUNK;
  if (index === log.lastIndex) return logAfterSnapshot(index, term);
  return {
    snapshotIndex: index,
    snapshotTerm: term,
    firstIndex,
    chunks: log.chunks.slice(whole),
    tail: log.tail,
    lastIndex: log.lastIndex,
  };
}

/** At most `count` entries from `from` on. */
export function sliceLog(log: Log, from: number, count: number): readonly Entry[] {
  const end = Math.min(log.lastIndex, from + count - 1);
  // A fast path for the usual case of one entry: pushing onto an empty array would make V8 allocate room for seventeen.
  if (end === from) return [entryAt(log, from)!];
  const entries: Entry[] = [];
  for (let index = from; index <= end; index++) entries.push(entryAt(log, index)!);
  return entries;
}

/**
 * The first index at which two logs differ; if one is a prefix of the other, the index after the end of the shorter
 * log. Entries are compared by identity, and those within either log's snapshot are skipped. Logs that share a chunk
 * also share all earlier chunks, so comparing a log with its extension takes constant time.
 */
export function firstDifferingIndex(a: Log, b: Log): number {
  const start = Math.max(a.snapshotIndex, b.snapshotIndex) + 1;
  const end = Math.min(a.lastIndex, b.lastIndex);
  let index = start;
  if ((a.firstIndex - b.firstIndex) % CHUNK === 0) {
    const whole = Math.min(a.firstIndex + a.chunks.length * CHUNK, b.firstIndex + b.chunks.length * CHUNK);
    if (
      whole - CHUNK >= start &&
      chunkAt(a, whole - CHUNK - a.firstIndex) === chunkAt(b, whole - CHUNK - b.firstIndex)
    ) {
      index = whole;
    }
  }
  while (index <= end && entryAt(a, index) === entryAt(b, index)) index++;
  return index;
}
