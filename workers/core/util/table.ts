/**
 * An immutable sorted map with string keys, stored as a copy-on-write B-tree in plain JSON: updating an entry copies
 * one leaf (chunk) and a short list or two, however many entries there are. Keys are ordered by their UTF-16 code units
 * (`<`), which does not depend on the locale.
 */
export type Chunk<Value> = { readonly keys: readonly string[]; readonly values: readonly Value[] };
/**
 * An inner node of the B-tree. `keys` holds only the subtree's lowest key, so that a search can read `keys[0]` of inner
 * nodes and leaves in the same way.
 */
type Branch<Value> = Table<Value> & { readonly keys: readonly string[] };
type Part<Value> = Chunk<Value> | Branch<Value>;
/** A sorted map, as the root of a B-tree. Its children (`chunks`) are either all leaves or all inner nodes. */
export type Table<Value> = { readonly size: number; readonly chunks: readonly Part<Value>[] };

/**
 * The maximum number of entries in a leaf, and (`PARTS_MAX`) of children of an inner node. A node that exceeds its
 * limit is split in half.
 */
export const CHUNK_MAX = 32;
const PARTS_MAX = 64;

const empty: Table<never> = { size: 0, chunks: [] };

export function emptyTable<Value>(): Table<Value> {
  return empty;
}

// Nearly every event looks something up in a table, so the two binary searches below are inlined: calling
// `partitionPoint` with a callback would make a lookup about 15% slower.

/** The index of the child node that holds, or would hold, the key. */
function chunkIndex<Value>(table: Table<Value>, key: string): number {
  let low = 0;
  let high = table.chunks.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (table.chunks[middle]!.keys[0]! <= key) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Position of the first key that is not below `key`. */
function lowerBound(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keys[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function tableGet<Value>(table: Table<Value>, key: string): Value | undefined {
  let part = table.chunks[chunkIndex(table, key)];
  if (!part) return undefined;
  while ('chunks' in part) part = part.chunks[chunkIndex(part, key)]!;
  const at = lowerBound(part.keys, key);
  return part.keys[at] === key ? part.values[at] : undefined;
}

/** Like `Array.prototype.with`, which has no fast path in Node 20. */
function replaced<Item>(items: readonly Item[], index: number, item: Item): Item[] {
  const copy = items.slice();
  copy[index] = item;
  return copy;
}

function asBranch<Value>({ size, chunks }: Table<Value>): Branch<Value> {
  return { size, chunks, keys: [chunks[0]!.keys[0]!] };
}

function halves<Value>({ chunks }: Table<Value>): Branch<Value>[] {
  return [chunks.slice(0, chunks.length >> 1), chunks.slice(chunks.length >> 1)].map((half) => {
    const size = half.reduce((sum, part) => sum + ('chunks' in part ? part.size : part.keys.length), 0);
    return asBranch({ size, chunks: half });
  });
}

/**
 * Replaces the child node `before`, at `index`, by `after`, which is split if it is too full and removed if it is
 * empty.
 */
function withBranch<Value>(
  table: Table<Value>,
  index: number,
  before: Table<Value>,
  after: Table<Value>,
): Table<Value> {
  if (after === before) return table;
  const branches = after.size === 0 ? [] : after.chunks.length > PARTS_MAX ? halves(after) : [asBranch(after)];
  return { size: table.size - before.size + after.size, chunks: table.chunks.toSpliced(index, 1, ...branches) };
}

/** @returns the table with the entry set; the same table when the value is already there. */
export function tableSet<Value>(table: Table<Value>, key: string, value: Value): Table<Value> {
  if (table.chunks.length === 0) return { size: 1, chunks: [{ keys: [key], values: [value] }] };
  const after = withEntry(table, key, value);
  return after.chunks.length > PARTS_MAX && after !== table ? { size: after.size, chunks: halves(after) } : after;
}

function withEntry<Value>(table: Table<Value>, key: string, value: Value): Table<Value> {
  const index = chunkIndex(table, key);
  const chunk = table.chunks[index]!;
  if ('chunks' in chunk) return withBranch(table, index, chunk, withEntry(chunk, key, value));
  const at = lowerBound(chunk.keys, key);
  if (chunk.keys[at] === key) {
    if (chunk.values[at] === value) return table;
    return {
      size: table.size,
      chunks: replaced(table.chunks, index, { keys: chunk.keys, values: replaced(chunk.values, at, value) }),
    };
  }
  const keys = chunk.keys.toSpliced(at, 0, key);
  const values = chunk.values.toSpliced(at, 0, value);
  const size = table.size + 1;
  if (keys.length <= CHUNK_MAX) return { size, chunks: replaced(table.chunks, index, { keys, values }) };
  const half = keys.length >> 1;
  const left = { keys: keys.slice(0, half), values: values.slice(0, half) };
  const right = { keys: keys.slice(half), values: values.slice(half) };
  return { size, chunks: table.chunks.toSpliced(index, 1, left, right) };
}

/** @returns the table without the key; the same table when it was not there. */
export function tableRemove<Value>(table: Table<Value>, key: string): Table<Value> {
  const index = chunkIndex(table, key);
  const chunk = table.chunks[index];
  if (!chunk) return table;
  if ('chunks' in chunk) return withBranch(table, index, chunk, tableRemove(chunk, key));
  const at = lowerBound(chunk.keys, key);
  if (chunk.keys[at] !== key) return table;
  if (table.size === 1) return empty;
  if (chunk.keys.length === 1) return { size: table.size - 1, chunks: table.chunks.toSpliced(index, 1) };
  const rest = { keys: chunk.keys.toSpliced(at, 1), values: chunk.values.toSpliced(at, 1) };
  return { size: table.size - 1, chunks: replaced(table.chunks, index, rest) };
}

/** The chunks in ascending order, or reversed. Iteration is lazy, so stopping early saves the rest. */
export function tableChunks<Value>({ chunks }: Table<Value>, isReversed = false): Iterable<Chunk<Value>> {
  const parts = isReversed ? chunks.toReversed() : chunks;
  const isFlat = parts.length === 0 || 'values' in parts[0]!;
  return isFlat ? (parts as readonly Chunk<Value>[]) : chunksBelow(parts as readonly Branch<Value>[], isReversed);
}

function* chunksBelow<Value>(branches: readonly Branch<Value>[], isReversed: boolean): Iterable<Chunk<Value>> {
  for (const branch of branches) yield* tableChunks(branch, isReversed);
}

export function tableForEach<Value>(table: Table<Value>, visit: (value: Value, key: string) => void): void {
  for (const chunk of tableChunks(table)) {
    for (let at = 0; at < chunk.keys.length; at++) visit(chunk.values[at]!, chunk.keys[at]!);
  }
}

/** Whether `key` sorts before or equal to `other`. Undefined stands for the end of a table. */
function isNext(key: string | undefined, other: string | undefined): boolean {
  return key !== undefined && (other === undefined || key <= other);
}

/** The chunks that only one of two tables has. A shared subtree is skipped whole. */
function unsharedChunks<Value>(
  before: readonly Part<Value>[],
  after: readonly Part<Value>[],
): [Chunk<Value>[], Chunk<Value>[]] {
  const old: Part<Value>[] = [];
  const now: Part<Value>[] = [];
  let isFlat = true;
  for (let oldAt = 0, newAt = 0; oldAt < before.length || newAt < after.length;) {
    if (before[oldAt] === after[newAt]) {
      oldAt++;
      newAt++;
      continue;
    }
    const isOld = isNext(before[oldAt]?.keys[0], after[newAt]?.keys[0]);
    const part = isOld ? before[oldAt++]! : after[newAt++]!;
    (isOld ? old : now).push(...('chunks' in part ? part.chunks : [part]));
    isFlat &&= 'values' in part;
  }
  return isFlat ? [old as Chunk<Value>[], now as Chunk<Value>[]] : unsharedChunks(old, now);
}

/**
 * Visits, in ascending order, the keys whose values differ by identity between two tables. A value is undefined if a
 * table lacks the key. Shared chunks are skipped.
 */
export function tableDifferences<Value>(
  before: Table<Value>,
  after: Table<Value>,
  visit: (key: string, was: Value | undefined, is: Value | undefined) => void,
): void {
  if (before === after) return;
  const [oldChunks, newChunks] = unsharedChunks(before.chunks, after.chunks);
  let oldChunk = 0;
  let oldAt = 0;
  let newChunk = 0;
  let newAt = 0;
  for (;;) {
    const old = oldChunks[oldChunk];
    const now = newChunks[newChunk];
    if (!old && !now) return;
    const oldKey = old?.keys[oldAt];
    const newKey = now?.keys[newAt];
    const isOld = isNext(oldKey, newKey);
    const isNew = isNext(newKey, oldKey);
    const was = isOld ? old!.values[oldAt++] : undefined;
    const is = isNew ? now!.values[newAt++] : undefined;
    if (was !== is) visit((isOld ? oldKey : newKey)!, was, is);
    if (oldAt === old?.keys.length) {
      oldChunk++;
      oldAt = 0;
    }
    if (newAt === now?.keys.length) {
      newChunk++;
      newAt = 0;
    }
  }
}

/** The entry with the lowest key, which is the oldest entry if keys count up. */
export function tableFirst<Value>(table: Table<Value>): { readonly key: string; readonly value: Value } | undefined {
  const first = table.chunks[0];
  return first && ('chunks' in first ? tableFirst(first) : { key: first.keys[0]!, value: first.values[0]! });
}

/** The entry with the highest key. */
export function tableLast<Value>(table: Table<Value>): { readonly key: string; readonly value: Value } | undefined {
  const last = table.chunks.at(-1);
  return last && ('chunks' in last ? tableLast(last) : { key: last.keys.at(-1)!, value: last.values.at(-1)! });
}

/** The values of the lowest keys, without visiting the rest of the table. */
export function tableFirstValues<Value>(table: Table<Value>, count: number): Value[] {
  const values: Value[] = [];
  for (const chunk of tableChunks(table)) if (values.push(...chunk.values) >= count) break;
  return values.slice(0, count);
}

/** All keys in ascending order. Written as loops, because `flatMap` is slow in Node 20. */
export function tableKeys<Value>(table: Table<Value>): string[] {
  const keys: string[] = [];
  for (const chunk of tableChunks(table)) for (const key of chunk.keys) keys.push(key);
  return keys;
}

export function tableKeysWhere<Value>(table: Table<Value>, test: (value: Value) => boolean): string[] {
  const keys: string[] = [];
  tableForEach(table, (value, key) => test(value) && keys.push(key));
  return keys;
}

export function tableValues<Value>(table: Table<Value>): Value[] {
  const values: Value[] = [];
  for (const chunk of tableChunks(table)) for (const value of chunk.values) values.push(value);
  return values;
}

export function tableEntries<Value>(table: Table<Value>): [key: string, value: Value][] {
  const values = tableValues(table);
  return tableKeys(table).map((key, at) => [key, values[at]!]);
}

export function tableMap<Value, Mapped>(table: Table<Value>, change: (value: Value) => Mapped): Table<Mapped> {
  let mapped = emptyTable<Mapped>();
  tableForEach(table, (value, key) => (mapped = tableSet(mapped, key, change(value))));
  return mapped;
}

/**
 * Builds a table from sorted, distinct keys and their values. To save memory, it reuses each leaf of `previous` whose
 * keys and values are identical.
 */
export function tableFrom<Value>(
  keys: readonly string[],
  values: readonly Value[],
  previous: Table<Value> = empty,
): Table<Value> {
  const half = CHUNK_MAX >> 1;
  const known = [...tableChunks(previous)];
  const chunks: Chunk<Value>[] = [];
  for (let start = 0; start < keys.length; start += half) {
    const before = known[chunks.length];
    const end = Math.min(keys.length, start + half);
    chunks.push(
      before && sameEntries(before, keys, values, start, end)
        ? before
        : { keys: keys.slice(start, end), values: values.slice(start, end) },
    );
  }
  const same = chunks.length === known.length && chunks.every((chunk, index) => chunk === known[index]);
  return same ? previous : { size: keys.length, chunks };
}

function sameEntries<Value>(
  chunk: Chunk<Value>,
  keys: readonly string[],
  values: readonly Value[],
  start: number,
  end: number,
): boolean {
  if (chunk.keys.length !== end - start) return false;
  for (let at = start; at < end; at++) {
    if (chunk.keys[at - start] !== keys[at] || chunk.values[at - start] !== values[at]) return false;
  }
  return true;
}
