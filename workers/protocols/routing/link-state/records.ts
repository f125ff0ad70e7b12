import { CHUNK_MAX } from '../../../core/util/table.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { lsaHeader, olderBy } from './lsa.ts';
import type { Batch, Copy, Database, DatabaseChunk, Header } from './state.ts';

// The two binary searches below run for every flooded LSA, so for speed they are written out by hand, like those of
// `table.ts`.

/** The index of the first LSA, at or after `from`, whose origin is not less than `origin`. */
function lowerBound(copies: readonly Copy[], origin: NodeId, from = 0): number {
  let low = from;
  let high = copies.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (copies[middle]!.lsa.origin < origin) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The chunk of the sorted database that holds, or would hold, the LSA of `origin`. */
function chunkOf({ chunks }: Database, origin: NodeId): DatabaseChunk | undefined {
  let low = 0;
  let high = chunks.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (chunks[middle]!.copies[0]!.lsa.origin <= origin) low = middle;
    else high = middle - 1;
  }
  return chunks[low];
}

/** The database's copy of an origin's LSA, with the age that it had on arrival at `learnt`. */
export function findLsaRecord(
  database: Database,
  origin: NodeId,
): { readonly copy: Copy; readonly learnt: Nanoseconds } | undefined {
  const chunk = chunkOf(database, origin);
  if (!chunk) return undefined;
  const at = lowerBound(chunk.copies, origin);
  const copy = chunk.copies[at];
  return copy?.lsa.origin === origin ? { copy, learnt: chunk.learnt[at]! } : undefined;
}

/** The database's copy of an origin's LSA, with its current age. */
export function heldAt(database: Database, origin: NodeId, now: Nanoseconds): Copy | undefined {
  const record = findLsaRecord(database, origin);
  return record && olderBy(record.copy, wholeSeconds(now - record.learnt));
}

/** Rounds a duration down to whole seconds, the unit of an LSA's age. */
export function wholeSeconds(time: Nanoseconds): number {
  return Math.floor(time / SECOND);
}

export function eachRecord(database: Database, visit: (copy: Copy, learnt: Nanoseconds) => void): void {
  for (const { copies, learnt } of database.chunks) {
    for (let at = 0; at < copies.length; at++) visit(copies[at]!, learnt[at]!);
  }
}

/** The headers of all LSAs, with their current ages. */
export function headersAt(database: Database, now: Nanoseconds): Header[] {
  const headers: Header[] = [];
  eachRecord(database, (copy, learnt) => headers.push(lsaHeader(olderBy(copy, wholeSeconds(now - learnt)))));
  return headers;
}

/**
 * Puts LSAs into the database. Each chunk is copied once, however many of its records change: a large network floods
 * hundreds of LSAs in one packet.
 * @param batch must be sorted by origin, without duplicates
 */
export function withRecords(database: Database, { copies, learnt }: Batch): Database {
  if (copies.length === 0) return database;
  const chunks: DatabaseChunk[] = [];
  let size = 0;
  let from = 0;
  const before = database.chunks.length > 0 ? database.chunks : [empty];
  for (let index = 0; index < before.length; index++) {
    const chunk = before[index]!;
    const next = before[index + 1];
    const to = next ? lowerBound(copies, next.copies[0]!.lsa.origin, from) : copies.length;
    const merged = to === from ? chunk : merge(chunk, copies, learnt, from, to);
    size += merged.copies.length;
    if (merged.copies.length <= CHUNK_MAX) chunks.push(merged);
    else chunks.push(...divide(merged));
    from = to;
  }
  return { size, chunks };
}

const empty: DatabaseChunk = { copies: [], learnt: [] };

function merge(
  chunk: DatabaseChunk,
  given: readonly Copy[],
  time: Nanoseconds,
  from: number,
  to: number,
): DatabaseChunk {
  if (to === from + 1) return withOne(chunk, given[from]!, time);
  const copies: Copy[] = [];
  const learnt: Nanoseconds[] = [];
  let at = 0;
  const keep = (until: number): void => {
    for (; at < until; at++) {
      copies.push(chunk.copies[at]!);
      learnt.push(chunk.learnt[at]!);
    }
  };
  for (let index = from; index < to; index++) {
    const copy = given[index]!;
    keep(lowerBound(chunk.copies, copy.lsa.origin, at));
    if (chunk.copies[at]?.lsa.origin === copy.lsa.origin) at++;
    copies.push(copy);
    learnt.push(time);
  }
  keep(chunk.copies.length);
  return part({ copies, learnt }, 0, copies.length);
}

/** A fast path for the usual case: inserts or replaces a single LSA, using the native `toSpliced`. */
function withOne({ copies, learnt }: DatabaseChunk, copy: Copy, time: Nanoseconds): DatabaseChunk {
  const at = lowerBound(copies, copy.lsa.origin);
  const replaced = copies[at]?.lsa.origin === copy.lsa.origin ? 1 : 0;
  return { copies: copies.toSpliced(at, replaced, copy), learnt: learnt.toSpliced(at, replaced, time) };
}

/**
 * A slice of a database chunk. Unlike a grown array, a slice has no spare capacity, which matters with hundreds of
 * thousands of chunks.
 */
function part({ copies, learnt }: DatabaseChunk, start: number, end: number): DatabaseChunk {
  return { copies: copies.slice(start, end), learnt: learnt.slice(start, end) };
}

/** Splits a chunk that has grown too long into parts with room to grow. */
function divide(chunk: DatabaseChunk): DatabaseChunk[] {
  const length = CHUNK_MAX * 0.75;
  return Array.from({ length: Math.ceil(chunk.copies.length / length) }, (_item, index) =>
    part(chunk, index * length, (index + 1) * length),
  );
}

/** The database without the LSAs of these origins. */
export function withoutRecords(database: Database, origins: readonly NodeId[]): Database {
  const chunks = database.chunks.flatMap((chunk): DatabaseChunk[] => {
    if (!chunk.copies.some(({ lsa }) => origins.includes(lsa.origin))) return [chunk];
    const isKept = (_item: unknown, at: number): boolean => !origins.includes(chunk.copies[at]!.lsa.origin);
    const kept = { copies: chunk.copies.filter(isKept), learnt: chunk.learnt.filter(isKept) };
    return kept.copies.length > 0 ? [kept] : [];
  });
  return { size: chunks.reduce((size, { copies }) => size + copies.length, 0), chunks };
}
