/**
 * The newest items of a list that grows for as long as a run goes on: plain JSON in bounded memory, which shares what
 * did not change, so that one more item mostly copies nothing.
 */
import type { Json } from './json.ts';
import { appended } from './list.ts';

/** Full chunks, and the `count` items since then. */
export type Newest<Item extends Json> = {
  readonly full: readonly (readonly Item[])[];
  readonly count: number;
  readonly last: Added<Item> | null;
};

/** What was added last, and what before it. */
type Added<Item extends Json> = { readonly added: readonly Item[]; readonly before: Added<Item> | null };

/** Close to the root of what is kept, so that neither the last chunk nor the list of chunks is long. */
const CHUNK = 48;

export const none: Newest<never> = { full: [], count: 0, last: null };

/**
 * The list with a few more items. At least `most` items are kept, and fewer than a chunk more. What belongs together,
 * such as a time and a value, can lie side by side in a list of numbers, which takes a third of the room: always two,
 * or always three.
 */
export function withNewest<Item extends Json>(
  { full, count, last }: Newest<Item>,
  added: readonly Item[],
  most: number,
): Newest<Item> {
  if (count < CHUNK) return { full, count: count + added.length, last: { added, before: last } };
  const first = Math.max(0, full.length + 1 - Math.ceil(most / CHUNK));
  // An array that grew has room to spare, and its copy has none.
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

/** The oldest first. */
export function newest<Item extends Json>({ full, last }: Newest<Item>): readonly Item[] {
  return [...full.flat(), ...chunkOf(last)];
}

/** What lies side by side, two numbers each. */
export function pairs(list: Newest<number>): readonly (readonly [number, number])[] {
  const numbers = newest(list);
  return Array.from({ length: numbers.length / 2 }, (_pair, at) => [numbers[2 * at]!, numbers[2 * at + 1]!]);
}
