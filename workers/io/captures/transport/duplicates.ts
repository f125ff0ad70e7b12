/**
 * Detects duplicate packets: a bridge or router forwarded them, a tunnel decapsulated them, or a switch mirrored two of
 * its ports.
 */
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { Header } from '../headers.ts';
import type { IndexedPacket } from '../packet-index.ts';

export type Sighted = { readonly at: Nanoseconds; readonly packet: IndexedPacket; readonly header: Header };

const ELSEWHERE_WITHIN = 10 * SECOND;
const MIRRORED_WITHIN = MILLISECOND;

/** The link header bytes that identify interface, direction, neighbours and VLAN, by link type. */
const placeBytes: { readonly [link: number]: number } = { 1: 16, 113: 16, 276: 20 };

function areEqual(a: Uint8Array, aAt: number, b: Uint8Array, bAt: number, length: number): boolean {
  for (let index = 0; index < length; index++) if (a[aAt + index] !== b[bAt + index]) return false;
  return true;
}

function isSamePlace({ packet: a, header }: Sighted, { packet: b, header: other }: Sighted): boolean {
  return a.place === b.place && header.ip === other.ip && areEqual(a.bytes, 0, b.bytes, 0, placeBytes[a.link] ?? 0);
}

/** Checksums are not compared: a network card may fill them in between two capture points. */
function isSamePacket({ packet, header: a }: Sighted, { packet: other, header: b }: Sighted): boolean {
  return (
    a.src === b.src &&
    a.dst === b.dst &&
    a.protocol === b.protocol &&
    a.srcPort === b.srcPort &&
    a.dstPort === b.dstPort &&
    a.id === b.id &&
    a.length === b.length &&
    a.fragment?.offset === b.fragment?.offset &&
    a.tcp?.seq === b.tcp?.seq &&
    a.tcp?.ack === b.tcp?.ack &&
    a.tcp?.flags === b.tcp?.flags &&
    areEqual(packet.bytes, a.start, other.bytes, b.start, Math.min(a.end - a.start, b.end - b.start))
  );
}

/** The payload bytes that are hashed to distinguish datagrams without an IP id. */
const HASHED_BYTES = 16;

function hashOf({ packet, header: { id, srcPort, dstPort, length, tcp, fragment, start, end } }: Sighted): number {
  let hash = 0;
  const mix = (value: number): void => void (hash = Math.imul(hash ^ value, 0x9e37_79b1) ^ (hash >>> 15));
  for (const value of [id, srcPort, dstPort, length, tcp?.seq ?? 0, tcp?.ack ?? 0, fragment?.offset ?? 0]) mix(value);
  if (!tcp) for (let at = start; at < Math.min(end, start + HASHED_BYTES); at++) mix(packet.bytes[at]!);
  return hash >> 1;
}

/**
 * At one interface, a packet without an IP id may really have been sent twice. A SYN-ACK, to which Linux gives no id,
 * is the exception: it is resent only after a timeout.
 */
function isDuplicate(before: Sighted, now: Sighted): boolean {
  if (!isSamePacket(before, now)) return false;
  const waited = now.at - before.at;
  const isUnique = now.header.id !== 0 || now.header.tcp?.flags.syn === true;
  return isSamePlace(before, now) ? isUnique && waited < MIRRORED_WITHIN : waited < ELSEWHERE_WITHIN;
}

export class Duplicates {
  /** The numbers of packets, by their hashes. */
  readonly #first = new Map<number, number>();
  readonly #readAgain: (number: number) => Sighted;

  constructor(readAgain: (number: number) => Sighted) {
    this.#readAgain = readAgain;
  }

  has(number: number, now: Sighted): boolean {
    const hash = hashOf(now);
    const before = this.#first.get(hash);
    if (before !== undefined && isDuplicate(this.#readAgain(before), now)) return true;
    this.#first.set(hash, number);
    return false;
  }
}
