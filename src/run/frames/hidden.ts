/** Filters a run's packets and steps when some protocol layers are hidden. */
import type { EventChunk } from '../../../workers/service/contract.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame, SessionState } from '../state/types.ts';

type Packet = Pick<Frame['flights'][number], 'message' | 'process'>;

/** A packet is shown if its own protocol is shown, or the protocol of the message that the packet carries. */
export function isPacketShown({ message, process }: Packet, hidden: readonly string[] = []): boolean {
  if (!hidden.includes(process)) return true;
  const held = appearanceOf(process)?.holds?.(message);
  return held !== undefined && isPacketShown(held, hidden);
}

/** The frame without the packets of the hidden protocols. */
export function withoutHidden(frame: Frame, hidden: readonly string[] = []): Frame {
  if (hidden.length === 0) return frame;
  const isShown = (packet: Packet): boolean => isPacketShown(packet, hidden);
  return { ...frame, flights: frame.flights.filter(isShown), torn: frame.torn.filter(isShown) };
}

/**
 * Whether stepping stops at an event, given the protocols that are shown. Stepping always stops at a violation or a
 * loss.
 */
export function isStep(
  { layers, opening }: EventChunk,
  event: number,
  { hidden = [], index }: Pick<SessionState, 'hidden' | 'index'>,
): boolean {
  if (hidden.length === 0) return true;
  const layer = layers?.[event - opening.event - 1];
  if (typeof layer === 'string' && !hidden.includes(layer)) return true;
  return [index?.violations, index?.losses].some((wrong) => wrong?.some((each) => each.event === event));
}
