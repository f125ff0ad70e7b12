import type { EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { heaviestNote } from './notes.ts';

/** At most this many events are weighed; at high speed only the newest ones. */
const WEIGHED_MAX = 2000;

/**
 * The factor on the transport's weights in a run about the messages above it: a retransmission timeout still gets a
 * caption, an ACK does not.
 */
const CARRIER_SHARE = 1 / 4;

/** The greatest weight of a connection's routine events: sending, acknowledging and delivering. */
const ROUTINE_MAX = 64;

/**
 * Whether a run is about the messages that its connections carry. Decided from the scenario, since the first chunk
 * opens before any process has started.
 */
export function isCarried({ processes }: Pick<Scenario, 'processes'>): boolean {
  return processes.some(({ protocol }) => appearanceOf(protocol)?.seenThrough);
}

function isCarrier({ process }: TapeEvent): boolean {
  return appearanceOf(process ?? '')?.holds !== undefined;
}

/** A connection's routine events get no caption during playback of a run about its messages. */
export function isRoutine(event: TapeEvent): boolean {
  return isCarrier(event) && weigh(event) <= ROUTINE_MAX;
}

/**
 * The weightiest of the events `first` to `last` of a chunk, the latest of equals; null where the chunk has none of
 * them.
 * @param isShown passes over the events of hidden layers
 */
export function chooseWeightiest(
  chunk: EventChunk,
  first: number,
  last: number,
  carried = false,
  isShown: (event: number) => boolean = () => true,
): TapeEvent | null {
  const start = chunk.opening.event + 1;
  let best: TapeEvent | null = null;
  let bestWeight = -1;
  const from = Math.max(first, last - WEIGHED_MAX + 1, start);
  for (let index = from - start; index <= last - start; index++) {
    const event = chunk.events[index];
    if (!event) break;
    if (!isShown(event.event)) continue;
    const weight = weigh(event) * (carried && isCarrier(event) ? CARRIER_SHARE : 1);
    if (weight < bestWeight) continue;
    best = event;
    bestWeight = weight;
  }
  return best;
}

/** Quick weight of an event: its heaviest note's, or its input's. */
export function weigh(event: TapeEvent): number {
  return heaviestNote(event)?.weight ?? inputWeight(event);
}

/** The weight of an event without a protocol's note (0 to 100). */
export function inputWeight({ input }: TapeEvent): number {
  switch (input.kind) {
    case 'intervention':
      return 100;
    case 'exit':
    case 'supervise':
    case 'resume':
      return 90;
    case 'link':
      return 70;
    case 'drop':
      return 60;
    case 'request':
      return 50;
    case 'stop':
    case 'told':
      return 20;
    case 'receive':
    case 'wait':
      return 15;
    case 'timer':
      return 8;
    case 'hop':
      return 4;
    case 'start':
      return input.reason === 'restart' ? 80 : 5;
  }
}
