import type { Json } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkId, NodeId } from './topology.ts';

/** `sender.count`, or `sender.count.copy` for a duplicate: the same packet in every branch in which it is sent. */
export type PacketId = string;

/**
 * The packet of which this one is a copy. Zeros before the number of a copy keep its name apart from another node's
 * packets.
 */
export function originalOf(copy: PacketId): PacketId {
  return copy.replace(/(\.0)*\.\d+$/, '');
}

/**
 * The node that sent a packet. A name such as `10.0.0.1` ends like a packet's, so only the network can tell where the
 * count begins.
 */
export function senderOf(packet: PacketId, isNode: (id: NodeId) => boolean): NodeId {
  const stem = packet.slice(0, packet.lastIndexOf('.'));
  return isNode(stem) || !/\.\d+\.\d+$/.test(packet) ? stem : senderOf(originalOf(packet), isNode);
}

/**
 * A message that another protocol carries, on both ends: what a process sent, for the process of the same protocol on
 * `to`.
 */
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
  /** Over which of several connections to the same node; without it, over the first. */
  readonly connection?: number;
  /** Of which stream it is, where its carrier keeps each in order by itself. */
  readonly stream?: number;
};

/** One packet on one hop. A packet's position at any time follows from these four instants alone. */
export type Flight = {
  readonly link: LinkId;
  readonly from: NodeId;
  /** The node at the far end of this hop, not the packet's destination. */
  readonly to: NodeId;
  /** When it joined the transmitter's queue. */
  readonly queuedAt: Nanoseconds;
  /** When its first bit left. */
  readonly transmitStart: Nanoseconds;
  /** When its last bit left. */
  readonly transmitEnd: Nanoseconds;
  /** When its last bit arrives, if nothing stops it; for a held packet, as if it had been released at once. */
  readonly arrive: Nanoseconds;
  /** Held by hand where it was at `at`, for this long (only `arrive` includes it); null: until it is released. */
  readonly held?: { readonly at: Nanoseconds; readonly for: Nanoseconds | null };
};

/** Whether the packet is held and has no time of release yet. */
export function isInHand({ held }: Flight): boolean {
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

/** When its last bit arrives, if nothing stops it; Infinity while it is held. */
export function arrival(flight: Flight): Nanoseconds {
  return isInHand(flight) ? Infinity : flight.arrive;
}

/** A flight's clock, which stands still while the packet is held. */
function flightTime(flight: Flight, time: Nanoseconds): Nanoseconds {
  const held = flight.held;
  if (!held || time <= held.at) return time;
  return held.for === null ? held.at : Math.max(held.at, time - held.for);
}

/** How long the signal takes from end to end of this hop. */
export function propagation(flight: Flight): Nanoseconds {
  return flight.arrive - flight.transmitEnd - (flight.held?.for ?? 0);
}

/** Which fraction of the hop a bit that left at `left` has travelled at `time`, in [0, 1]. */
function travelled(flight: Flight, left: Nanoseconds, time: Nanoseconds): number {
  const way = propagation(flight);
  const elapsed = flightTime(flight, time) - left;
  if (elapsed <= 0) return 0;
  return way === 0 || elapsed >= way ? 1 : elapsed / way;
}

/** Where the first and the last bit are at `time`: fractions of the hop, 0 at its sender, 1 at its receiver. */
export function positionAt(flight: Flight, time: Nanoseconds): { readonly head: number; readonly tail: number } {
  return { head: travelled(flight, flight.transmitStart, time), tail: travelled(flight, flight.transmitEnd, time) };
}

/** When the last bit passes a place of the hop; Infinity for what lies ahead of a held packet. */
export function reaches(flight: Flight, position: number): Nanoseconds {
  const due = flight.transmitEnd + Math.floor(position * propagation(flight));
  const held = flight.held;
  return held && due > held.at ? due + (held.for ?? Infinity) : due;
}

/** Why a packet ended before its destination. */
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
  /** Its bytes were damaged on the way, and whoever received it noticed. */
  | 'checksum'
  /** The connection that carried it was refused, or broke. */
  | 'connection'
  | 'hand';
