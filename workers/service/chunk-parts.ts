/** Splits a chunk of events into several `postMessage` calls, since deserializing one large message blocks the page. */
import type { EventChunk, ChunkPart } from './contract.ts';

/**
 * The approximate number of JSON values per message, small enough for the page to deserialize in a few milliseconds.
 */
const PART_VALUES = 40_000;

const empty: ChunkPart = { nodes: [], links: [], flights: [], events: [], panels: [] };

/** Splits a chunk's large arrays (nodes, links, packets, events, panels) into parts of about `PART_VALUES` values. */
export function splitChunk({ opening: { nodes, links, flights }, events, panels }: EventChunk): ChunkPart[] {
  return [
    ...portions(nodes).map((portion) => ({ ...empty, nodes: portion })),
    ...portions(links).map((portion) => ({ ...empty, links: portion })),
    ...portions(flights).map((portion) => ({ ...empty, flights: portion })),
    ...portions(events).map((portion) => ({ ...empty, events: portion })),
    ...portions(panels).map((portion) => ({ ...empty, panels: portion })),
  ];
}

/** The chunk with its large arrays emptied; `splitChunk` provides their contents separately. */
export function withoutLists(chunk: EventChunk): EventChunk {
  return { ...chunk, opening: { ...chunk.opening, nodes: [], links: [], flights: [] }, events: [], panels: [] };
}

function portions<Item>(items: readonly Item[]): Item[][] {
  const found: Item[][] = [];
  let values = Infinity;
  let met = new Set<object>();
  for (const item of items) {
    if (values > PART_VALUES) {
      found.push([]);
      values = 0;
      met = new Set();
    }
    found.at(-1)!.push(item);
    values += valuesIn(item, met);
  }
  return found;
}

/** Objects with fewer values are counted again, which is faster than remembering them. */
const REMEMBERED_FROM = 64;

/**
 * Counts the values in an object, recursively. A large object already in `met` counts as 1: structured cloning copies
 * it once.
 */
function valuesIn(value: unknown, met: Set<object>): number {
  if (typeof value !== 'object' || value === null || met.has(value)) return 1;
  let count = 1;
  for (const inner of Array.isArray(value) ? value : Object.values(value)) {
    count += typeof inner === 'object' ? valuesIn(inner, met) : 1;
  }
  if (count >= REMEMBERED_FROM) met.add(value);
  return count;
}
