/**
 * Computes what to draw at a playhead position: a pure function of a chunk of events and the playhead, fast enough to
 * call in every animation frame.
 */
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { indexFlights, packetsAfter, tornAt, type FlightIndex } from './flights.ts';
import { indexNetwork, networkAfter, type NetworkIndex } from './network-index.ts';
import type { Frame, Playhead } from '../state/types.ts';

type Still = Pick<Frame, 'topology' | 'nodes' | 'links' | 'flights' | 'panels' | 'current'> & {
  readonly event: number;
};

type ChunkIndex = {
  readonly network: NetworkIndex;
  readonly flights: FlightIndex;
  /** Caches the parts of the last requested frame that stay the same between two events. */
  still: Still | null;
};

/** Each chunk's index, built once and garbage-collected with the chunk. */
const indices = new WeakMap<EventChunk, ChunkIndex>();

export function indexOf(chunk: EventChunk): ChunkIndex {
  const known = indices.get(chunk);
  if (known) return known;
  const index: ChunkIndex = { network: indexNetwork(chunk), flights: indexFlights(chunk), still: null };
  indices.set(chunk, index);
  return index;
}

/** Builds a chunk's index ahead of time, so that its first frame takes no longer than the others. */
export function prepareChunk(chunk: EventChunk): void {
  indexOf(chunk);
}

/** Returns `previous` if it has the same items as `next`, so that callers who compare with `===` see no change. */
function reuse<Item>(previous: readonly Item[] | undefined, next: readonly Item[]): readonly Item[] {
  return previous !== next && previous?.length === next.length && previous.every((item, at) => item === next[at])
    ? previous
    : next;
}

function stillAt(index: ChunkIndex, chunk: EventChunk, event: number): Still {
  const previous = index.still;
  if (previous?.event === event) return previous;
  const { topology, nodes, links, panels } = networkAfter(index.network, event);
  const still: Still = {
    event,
    topology,
    nodes: reuse(previous?.nodes, nodes),
    links: reuse(previous?.links, links),
    panels: reuse(previous?.panels, panels),
    current: eventInChunk(chunk, event),
    flights: packetsAfter(index.flights, event),
  };
  index.still = still;
  return still;
}

/** The event with the number `event`; null if it is not in this chunk. */
export function eventInChunk(chunk: EventChunk, event: number): TapeEvent | null {
  return chunk.events[event - chunk.opening.event - 1] ?? null;
}

/**
 * What to draw after `playhead.event`, at `playhead.time`. The event must be in the chunk or be the last one before it,
 * and the time must lie between that event and the next.
 */
export function frameAt(chunk: EventChunk, playhead: Playhead): Frame {
  const index = indexOf(chunk);
  const { topology, nodes, links, panels, current, flights } = stillAt(index, chunk, playhead.event);
  return {
    playhead: { event: playhead.event, time: playhead.time },
    topology,
    nodes,
    links,
    flights,
    torn: tornAt(index.flights, playhead.event, playhead.time),
    current,
    panels,
  };
}
