/** When the user hides a protocol layer (such as TCP), its packets are not drawn and stepping skips its events. */
import type { EventChunk } from '../../../workers/service/contract.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame, SessionState } from '../state/types.ts';

type Packet = Pick<Frame['flights'][number], 'message' | 'process'>;

/**
 * A packet is shown unless its protocol is hidden. A hidden protocol's packet is still shown if it carries a message of
 * a protocol that is shown.
 */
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

/** Whether single-stepping stops at an event. It skips events of hidden protocols, but never a violation or a loss. */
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
