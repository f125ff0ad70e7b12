/**
 * A bounded list that keeps the newest items of an endless sequence. Plain JSON with structural sharing, so adding an
 * item rarely copies anything.
 */
import type { Json } from './json.ts';
import { appended } from './list.ts';

/**
 * A bounded list of the newest items of a sequence. New items are added to the linked list `last`, which holds `count`
 * items. Once there are enough, they are moved into an array that is appended to `full`.
 */
export type Newest<Item extends Json> = {
  readonly full: readonly (readonly Item[])[];
  readonly count: number;
  readonly last: Added<Item> | null;
};

/** A node of the linked list of recent items: the items added by one call, and the node of the call before. */
type Added<Item extends Json> = { readonly added: readonly Item[]; readonly before: Added<Item> | null };

/**
 * The number of items in a chunk. It is near the square root of the usual number of items kept, so that both a chunk
 * and the list of chunks stay short.
 */
const CHUNK = 48;

export const none: Newest<never> = { full: [], count: 0, last: null };

/**
 * Appends items, and discards the oldest items in whole chunks. At least the newest `most` items remain, with an excess
 * of less than one chunk.
 */
export function withNewest<Item extends Json>(
  { full, count, last }: Newest<Item>,
  added: readonly Item[],
  most: number,
): Newest<Item> {
  if (count < CHUNK) return { full, count: count + added.length, last: { added, before: last } };
  const first = Math.max(0, full.length + 1 - Math.ceil(most / CHUNK));
  // `slice` saves memory: an array grown by `push` has spare capacity, and its copy has none.
  return {
    full: appended(full.slice(first), chunkOf(last).slice()),
    count: added.length,
    last: { added, before: null },
  };
}

function chunkOf<Item extends Json>(last: Added<Item> | null): Item[] {
  if (!last) return [];
  const chunk = chunkOf(last.before);
  for (const item of last.added) chunk.push(item);
  return chunk;
}

/** All kept items, oldest first. */
export function newest<Item extends Json>({ full, last }: Newest<Item>): readonly Item[] {
  return [...full.flat(), ...chunkOf(last)];
}
