/**
 * An immutable array of numbers, stored in chunks: an update copies one chunk and the chunk list, and shares the rest.
 */

/** A list of counts in chunks. An empty or missing chunk stands for zeros. */
export type Counts = readonly (readonly number[])[];

export const COUNTS_CHUNK = 64;
export const zeros: readonly number[] = Array.from({ length: COUNTS_CHUNK }, () => 0);
const nothing: readonly number[] = [];

export const noCounts: Counts = [];

export function countAt(counts: Counts, index: number): number {
  return counts[Math.floor(index / COUNTS_CHUNK)]?.[index % COUNTS_CHUNK] ?? 0;
}

/** @param shared the latest version that somebody else holds. What has been copied since is changed in place. */
export function withCount(counts: Counts, index: number, count: number, shared = counts): Counts {
  const place = Math.floor(index / COUNTS_CHUNK);
  const after = counts === shared ? counts.slice() : (counts as (readonly number[])[]);
  while (after.length <= place) after.push(nothing);
  const before = after[place]!;
  const isOwn = before.length > 0 && before !== shared[place];
  const chunk = isOwn ? (before as number[]) : (before.length === 0 ? zeros : before).slice();
  chunk[index % COUNTS_CHUNK] = count;
  after[place] = chunk;
  return after;
}

/**
 * Combines two lists of counts, index by index.
 * @param combine must return the other count if one of them is 0
 */
export function mergedCounts(a: Counts, b: Counts, combine: (x: number, y: number) => number): Counts {
  const [long, short] = a.length < b.length ? [b, a] : [a, b];
  return long.map((chunk, place) => mergedChunks(chunk, short[place] ?? nothing, combine));
}

function mergedChunks(
  a: readonly number[],
  b: readonly number[],
  combine: (x: number, y: number) => number,
): readonly number[] {
  if (a.length === 0) return b;
  return b.length === 0 ? a : a.map((count, at) => combine(count, b[at]!));
}

export function plus(a: number, b: number): number {
  return a + b;
}

/** Whether two lists have equal items in the same order. */
export function isSameSequence<Item>(a: readonly Item[], b: readonly Item[]): boolean {
  return a === b || (a.length === b.length && a.every((item, at) => item === b[at]));
}
