/**
 * Computes what to draw at a playhead position: a pure function of a chunk of events and the playhead, fast enough to
 * call in every animation frame.
 */
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { indexFlights, packetsAfter, tornAt, type FlightIndex } from './flights.ts';
import { indexNetwork, type NetworkIndex } from './network-index.ts';
import type { Frame, Playhead } from '../state/types.ts';

/** The parts of a frame that stay the same between two events. */
type Still = Omit<Frame, 'playhead' | 'torn'>;

type ChunkIndex = {
  readonly network: NetworkIndex;
  readonly flights: FlightIndex;
  /** Of the frame that was requested last. */
  last?: { readonly event: number; readonly still: Still };
};

/** Each chunk's index, built once and garbage-collected with the chunk. */
const indices = new WeakMap<EventChunk, ChunkIndex>();

export function indexOf(chunk: EventChunk): ChunkIndex {
  return getOrInsert(indices, chunk, () => ({ network: indexNetwork(chunk), flights: indexFlights(chunk) }));
}

/** Returns `previous` if it has the same items as `next`, so that callers who compare with `===` see no change. */
function reuse<Item>(previous: readonly Item[] | undefined, next: readonly Item[]): readonly Item[] {
  return previous !== next && previous?.length === next.length && previous.every((item, at) => item === next[at])
    ? previous
    : next;
}

function stillAt(index: ChunkIndex, chunk: EventChunk, event: number): Still {
  if (index.last?.event === event) return index.last.still;
  const previous = index.last?.still;
  const { topology, nodes, links, panels } = index.network(event);
  const still: Still = {
    topology,
    nodes: reuse(previous?.nodes, nodes),
    links: reuse(previous?.links, links),
    panels: reuse(previous?.panels, panels),
    current: eventInChunk(chunk, event),
    flights: packetsAfter(index.flights, event),
  };
  index.last = { event, still };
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
  return {
    ...stillAt(index, chunk, playhead.event),
    playhead: { event: playhead.event, time: playhead.time },
    torn: tornAt(index.flights, playhead.event, playhead.time),
  };
}
