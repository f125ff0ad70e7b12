/** Splits a chunk into several messages: the page is blocked while it deserializes one. */
import type { EventChunk, ChunkPart } from './contract.ts';

/** The most values in one part, so that the page reads it in a few milliseconds. */
const PART_VALUES = 40_000;

const empty: ChunkPart = { nodes: [], links: [], flights: [], events: [], panels: [] };

/** The lists of a chunk, in order, in parts of about one size. */
export function splitChunk({ opening: { nodes, links, flights }, events, panels }: EventChunk): ChunkPart[] {
  return [
    ...portions(nodes).map((portion) => ({ ...empty, nodes: portion })),
    ...portions(links).map((portion) => ({ ...empty, links: portion })),
    ...portions(flights).map((portion) => ({ ...empty, flights: portion })),
    ...portions(events).map((portion) => ({ ...empty, events: portion })),
    ...portions(panels).map((portion) => ({ ...empty, panels: portion })),
  ];
}

/** A chunk without the lists that travel in its parts. */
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

/** Counts the values in an object. An object that occurs again counts once, because a message holds it only once. */
function valuesIn(value: unknown, met: Set<object>): number {
  if (typeof value !== 'object' || value === null || met.has(value)) return 1;
  met.add(value);
  let count = 1;
  for (const inner of Object.values(value)) count += valuesIn(inner, met);
  return count;
}
