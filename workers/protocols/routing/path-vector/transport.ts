/** Models TCP for a session: a lost message is sent again, with twice the timeout each time (RFC 6298). */
import type { DropReason } from '../../../core/model/packet.ts';
import type { Loss } from '../../../core/model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Process } from './choosing.ts';
import type { Message, State } from './state.ts';

/** The time that Linux adds to the round trip, and the maximum number of doublings of the timeout. */
const TIMEOUT_MIN = 200 * MILLISECOND;
const DOUBLINGS_MAX = 9;

/**
 * A lost Open is followed by another one anyway. So is a Keepalive at a cut, where the hold time decides; on a lossy
 * link it is sent again, because TCP keeps such a session alive.
 */
export function noticesLossAfter(message: Message, reason: DropReason, roundTrip: Nanoseconds): Nanoseconds | null {
  const isResent = message.kind === 'Update' || (message.kind === 'Keepalive' && reason !== 'cut');
  return isResent ? (roundTrip + TIMEOUT_MIN) * (1 << Math.min(message.resent ?? 0, DOUBLINGS_MAX)) : null;
}

export function resend(self: Process, state: State, { message, link, sentAt }: Loss<Message>): State {
  const neighbour = state.neighbours.find((candidate) => candidate.link === link);
  if (!neighbour?.open || sentAt < neighbour.openedAt || !('number' in message)) return state;
  const resent = (message.resent ?? 0) + 1;
  self.send(neighbour.node, { ...message, resent }, link, message.kind === 'Keepalive');
  const waited = Math.round((self.monotonic - sentAt) / MILLISECOND);
  self.note('path-vector.resent', { node: self.id, neighbour: neighbour.node, message: message.kind, resent, waited });
  return state;
}
