/**
 * Initial sequence numbers. A node's connections start at 0 until it restarts, and at another number afterwards. So a
 * delayed segment of an earlier connection between the same ports is never taken for one of the new connection (RFC
 * 9293, 3.4 and 3.5.1).
 */
import type { Connection, Draft, Initial, Segment } from './state.ts';

/** Sequence numbers have 32 bits. */
export const SEQUENCES = 0x1_0000_0000;

const UNCHANGED: Initial = [0, 0];

export function initialOf({ initial = UNCHANGED }: Pick<Segment, 'initial'>): Initial {
  return initial;
}

/** The segment, tagged with the initial sequence numbers that its own numbers are relative to. */
export function countedFrom([own, other]: Initial, segment: Segment): Segment {
  return own === 0 && other === 0 ? segment : Object.assign({}, segment, { initial: [own, other] as const });
}

/** Whether the segment uses the initial sequence number that the peer has on this connection. */
export function isOfPeer({ initial }: Connection | Draft, segment: Segment): boolean {
  return initialOf(segment)[0] === initial[1];
}

/** Whether a segment acknowledges data from before this node's restart, which this connection never sent. */
export function answersEarlier({ initial }: Draft, segment: Segment): boolean {
  return segment.ack !== undefined && initialOf(segment)[1] !== initial[0];
}
