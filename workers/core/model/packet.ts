import type { Json } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId } from './topology.ts';

/**
 * A packet's id: `SENDER.COUNT`, or `SENDER.COUNT.COPY` for a duplicate. A packet has the same id in every branch that
 * sends it.
 */
export type PacketId = string;

/**
 * The id of the packet that a duplicate was made from: `a.1` for `a.1.2`. Also removes any `.0` parts, which
 * `duplicateId` inserts to avoid a clash with the packet ids of a node named `a.1`.
 */
export function originalPacketId(copy: PacketId): PacketId {
  return copy.replace(/(\.0)*\.\d+$/, '');
}

/**
 * The node that sent a packet, parsed from the packet's id (`SENDER.COUNT` or `SENDER.COUNT.COPY`). A node id may
 * contain dots too, as in `10.0.0.1`, so `isNode` decides where the sender ends.
 */
export function senderOfPacket(packet: PacketId, isNode: (id: NodeId) => boolean): NodeId {
  const stem = packet.slice(0, packet.lastIndexOf('.'));
  return isNode(stem) || !/\.\d+\.\d+$/.test(packet) ? stem : senderOfPacket(originalPacketId(packet), isNode);
}

/** An application's message while a transport such as TCP carries it from node `from` to node `to`. */
export type CarriedMessage = {
  readonly packet: PacketId;
  readonly process: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Length of the message's encoding. */
  readonly bytes: number;
  readonly message: Json;
  readonly background: boolean;
  readonly sentAt: Nanoseconds;
  /** Which connection carries the message, if there are several to the same node. Default: 0. */
  readonly connection?: number;
  /** Which stream the message is sent on, for a transport with independent streams, such as QUIC. */
  readonly stream?: number;
};

/**
 * The pseudo-message that the kernel passes to a protocol's `receive` when a connection of the built-in reliable
 * transport has ended.
 */
export const RESET = { kind: 'Reset' } as const;

/**
 * Totals over all reliable connections. `halvings` counts congestion window reductions after a loss. `read` counts the
 * bytes received in order; the first byte was sent at `firstAt`, and the last byte arrived at `lastAt`.
 */
export type ConnectionCounts = {
  readonly segments: number;
  readonly timeouts: number;
  readonly halvings: number;
  readonly read: number;
  readonly firstAt: Nanoseconds | null;
  readonly lastAt: Nanoseconds | null;
};

/** One packet on one hop. Its position at any time is computed from the timestamps here, with no further state. */
export type Flight = {
  readonly link: LinkId;
  readonly from: NodeId;
  /** The node at the far end of this hop, not the packet's destination. */
  readonly to: NodeId;
  /** When the packet joined the transmitter's queue. */
  readonly queuedAt: Nanoseconds;
  /** When the packet's first bit left. */
  readonly transmitStart: Nanoseconds;
  /** When the packet's last bit left. */
  readonly transmitEnd: Nanoseconds;
  /**
   * When the packet's last bit arrives, unless the packet is dropped. If the packet is held until further notice, that
   * hold is not included.
   */
  readonly arrive: Nanoseconds;
  /**
   * Set if an intervention holds the packet: from the time `at`, for the duration `for` (null: until released). Of the
   * flight's timestamps, only `arrive` includes this delay.
   */
  readonly held?: { readonly at: Nanoseconds; readonly for: Nanoseconds | null };
};

/** Whether the packet is held and has no time of release yet. */
export function isAwaitingRelease({ held }: Flight): boolean {
  return held?.for === null;
}

/** Whether the packet stands still at `time` because it is held. */
export function isHeld({ held }: Flight, time: Nanoseconds): boolean {
  return held !== undefined && time >= held.at && (held.for === null || time < held.at + held.for);
}

/** Whether the packet waits for the transmitter at `time`. */
export function isWaiting(flight: Flight, time: Nanoseconds): boolean {
  return flightTime(flight, time) < flight.transmitStart;
}

/** When the packet's last bit arrives, unless the packet is dropped; Infinity while the packet is held. */
export function arrivalTime(flight: Flight): Nanoseconds {
  return isAwaitingRelease(flight) ? Infinity : flight.arrive;
}

/** The time to use for computing the packet's position: virtual time minus how long the packet has been held so far. */
function flightTime(flight: Flight, time: Nanoseconds): Nanoseconds {
  const held = flight.held;
  if (!held || time <= held.at) return time;
  return held.for === null ? held.at : Math.max(held.at, time - held.for);
}

/** How long the signal takes from end to end of this hop. */
export function propagationDelay(flight: Flight): Nanoseconds {
  return flight.arrive - flight.transmitEnd - (flight.held?.for ?? 0);
}

/** The fraction of the link (0 to 1) that a bit has travelled by `time`, given that the bit was sent at time `left`. */
function travelled(flight: Flight, left: Nanoseconds, time: Nanoseconds): number {
  const way = propagationDelay(flight);
  const elapsed = flightTime(flight, time) - left;
  if (elapsed <= 0) return 0;
  return way === 0 || elapsed >= way ? 1 : elapsed / way;
}

/** Where the first and the last bit are at `time`: fractions of the hop, 0 at its sender, 1 at its receiver. */
export function positionAt(flight: Flight, time: Nanoseconds): { readonly head: number; readonly tail: number } {
  return { head: travelled(flight, flight.transmitStart, time), tail: travelled(flight, flight.transmitEnd, time) };
}

/**
 * The time at which the packet's last bit passes a position on the hop; Infinity if the packet is held before that
 * position.
 */
export function timeAtPosition(flight: Flight, position: number): Nanoseconds {
  const due = flight.transmitEnd + Math.floor(position * propagationDelay(flight));
  const held = flight.held;
  return held && due > held.at ? due + (held.for ?? Infinity) : due;
}

/** The reason why a packet was dropped. `hand` is a drop by an intervention. */
export type DropReason =
  | 'loss'
  | 'cut'
  | 'queue'
  | 'no-route'
  | 'ttl'
  | 'receiver-down'
  | 'sender-down'
  | 'no-process'
  | 'removed'
  /** The packet was damaged on the way, and the receiving node noticed. */
  | 'checksum'
  /** The connection that carried the message was refused, or broke. */
  | 'connection'
  | 'hand';
