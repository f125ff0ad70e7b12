/**
 * The network: packets on links, hop by hop. Each direction of a link is a transmitter with a finite queue before it
 * and a wire behind it. Delay = queueing + size / bandwidth + propagation.
 */
import type { Effect } from '../model/event.ts';
import type { Traffic } from '../model/invariant.ts';
import type { Flight, DropReason } from '../model/packet.ts';
import { isInHand, propagation, reaches } from '../model/packet.ts';
import type { NextHop } from '../model/protocol.ts';
import { tableGet } from '../util/table.ts';
import type { Nanoseconds } from '../model/time.ts';
import type { LinkId } from '../model/topology.ts';
import { packetNumber } from './draw-words.ts';
import { drawBelow, drawFraction, Purpose, type DrawWords } from './draws.ts';
import {
  findLink,
  schedule,
  type Delay,
  type Exit,
  type LinkRecord,
  type NodeRecord,
  type Packet,
  type Transit,
  type World,
} from './world.ts';

const BITS_PER_BYTE_TIMES_SECOND = 8_000_000_000;

/** The key of a packet's draws on a link: sender and receiver mixed into the link's name, and the packet's number. */
type PacketKey = { readonly whose: DrawWords; readonly number: number };

function packetKeyOf(world: World, key: DrawWords, link: LinkRecord, packet: Packet): PacketKey {
  const sender = world.processes[packet.sender]!.words;
  const destination = world.nodes[packet.destination]!.words;
  const whose: DrawWords = [
    (link.words[0] ^ Math.imul(sender[0], 0x9e3779b1) ^ destination[0]) >>> 0,
    (link.words[1] ^ Math.imul(sender[1], 0x85ebca6b) ^ destination[1]) >>> 0,
  ];
  return { whose, number: packetNumber(world, key, packet) };
}

function purposeOf(purpose: number, direction: number, hops: number, copy: number): number {
  return (purpose | ((direction & 1) << 3) | ((hops & 0xff) << 4) | (copy << 12)) >>> 0;
}

/**
 * What transmit needs to know of a packet's way so far. The delay is an object of its own: a field that holds small
 * numbers at first and large ones later would change the shape of all that have it, and V8 may then move every packet
 * from one shape to the other for ever.
 */
export type Way = Pick<Transit, 'ttl' | 'hops' | 'copies' | 'delay'>;

/** Time to put the packet on the wire. */
function transmissionTime(bytes: number, bandwidth: number): Nanoseconds {
  return bandwidth === 0 ? 0 : Math.ceil((bytes * BITS_PER_BYTE_TIMES_SECOND) / bandwidth);
}

/**
 * Puts a packet on a direction of a link, and records what it did in `effects`.
 * @returns false if the transmitter's queue is full; nothing was done then.
 */
export function transmit(
  world: World,
  key: DrawWords,
  packet: Packet,
  way: Way,
  exit: Exit,
  effects: Effect[],
): boolean {
  const { direction } = exit;
  const link = world.links[direction >> 1]!;
  const side = direction & 1 ? 1 : 0;
  const parameters = link.spec.directions[side];
  const now = world.time;
  const start = Math.max(now, link.busyUntil[side]);
  if (start > now && parameters.bandwidth > 0) {
    const waiting = ((start - now) * parameters.bandwidth) / BITS_PER_BYTE_TIMES_SECOND;
    if (waiting + packet.bytes > parameters.queue) return false;
  }
  const draws = parameters.jitter > 0 || parameters.loss > 0 || parameters.duplication > 0;
  const packetKey = draws ? packetKeyOf(world, key, link, packet) : null;
  const jitter =
    packetKey && parameters.jitter > 0
      ? drawBelow(
          key,
          packetKey.whose,
          packetKey.number,
          purposeOf(Purpose.jitter, side, way.hops, packet.copy),
          parameters.jitter + 1,
        )
      : 0;
  const transmitEnd = start + transmissionTime(packet.bytes, parameters.bandwidth);
  const arrive = Math.max(transmitEnd + parameters.latency + jitter, link.lastArrive[side]);
  link.busyUntil[side] = transmitEnd;
  link.lastArrive[side] = arrive;
  countPacket(link.carried, side * SUMS, packet.bytes, start - now, transmitEnd - start, arrive - transmitEnd);
  const flight: Flight = {
    link: link.spec.id,
    from: world.nodes[link.ends[side]]!.spec.id,
    to: world.nodes[link.ends[1 - side]!]!.spec.id,
    queuedAt: now,
    transmitStart: start,
    transmitEnd,
    arrive,
  };
  const to = world.nodes[packet.destination]!.spec.id;
  effects.push({
    kind: 'send',
    packet: packet.id,
    to,
    link: flight.link,
    bytes: packet.bytes,
    message: packet.message,
    flight,
  });
  const twice =
    packetKey !== null &&
    parameters.duplication > 0 &&
    packet.copy === 0 &&
    drawFraction(key, packetKey.whose, packetKey.number, purposeOf(Purpose.duplication, side, way.hops, 0)) <
      parameters.duplication;
  depart(world, key, packet, twice ? { ...way, copies: way.copies + 1 } : way, exit, flight, packetKey);
  if (twice) {
    const copy = copyOf(world, packet, way.copies + 1);
    depart(world, key, copy, { ...way, copies: 0 }, exit, flight, packetKey);
    effects.push({
      kind: 'flight',
      packet: copy.id,
      process: packet.process,
      to,
      bytes: packet.bytes,
      message: packet.message,
      flight,
    });
  }
  return true;
}

/** Sums of one direction in `LinkRecord.carried`. */
const SUMS = 5;

function countPacket(
  carried: number[],
  from: number,
  bytes: number,
  queueing: Nanoseconds,
  transmission: Nanoseconds,
  propagates: Nanoseconds,
): void {
  carried[from]! += 1;
  carried[from + 1]! += bytes;
  carried[from + 2]! += queueing;
  carried[from + 3]! += transmission;
  carried[from + 4]! += propagates;
}

/** What a link has carried, from its first end to the second and back. */
export function trafficOf({ carried }: LinkRecord): readonly [Traffic, Traffic] {
  const sums = (from: number): Traffic => {
    const [packets = 0, bytes = 0, queueing = 0, transmission = 0, propagates = 0] = carried.slice(from, from + SUMS);
    return { packets, bytes, queueing, transmission, propagation: propagates };
  };
  return [sums(0), sums(SUMS)];
}

/** The `number`-th copy of a packet: a name of its own, the same content. Copies can be copied by hand. */
export function copyOf({ nodeIndices }: World, packet: Packet, number: number): Packet {
  // Beside a node `a.1`, a copy of the first packet of `a` is `a.1.0.1`: `a.1.1` is that node's own packet.
  let stem = packet.id;
  while (nodeIndices.has(stem)) stem += '.0';
  return { ...packet, id: `${stem}.${number}`, copy: Math.imul(packet.copy, 31) + number };
}

/** Sends one packet on its flight, with its own draw of whether and where it is lost. */
function depart(
  world: World,
  key: DrawWords,
  packet: Packet,
  { ttl, hops, copies, delay }: Way,
  { direction, via }: Exit,
  flight: Flight,
  packetKey: PacketKey | null,
): void {
  const side = direction & 1 ? 1 : 0;
  const loss = world.links[direction >> 1]!.spec.directions[side].loss;
  const sender = world.processes[packet.sender]!;
  const lost =
    packetKey !== null &&
    loss > 0 &&
    drawFraction(key, packetKey.whose, packetKey.number, purposeOf(Purpose.loss, side, hops, packet.copy)) < loss;
  const shouldDrop =
    hops === 0 &&
    sender.entry.protocol.shouldDrop?.(packet.message, sender.config, world.nodes[packet.source]!.spec.id) === true;
  const lossAt = shouldDrop
    ? 0.5
    : lost
      ? drawFraction(key, packetKey.whose, packetKey.number, purposeOf(Purpose.lossPlace, side, hops, packet.copy))
      : null;
  const stage = stageOf(world, direction, flight, lossAt);
  const transit: Transit = {
    kind: 'transit',
    stage,
    packet,
    direction,
    via,
    flight,
    sent: world.event,
    ttl,
    hops,
    copies,
    lossAt,
    damaged: false,
    delay,
  };
  world.sent++;
  schedule(world, stageTime(world, transit), transit, world.event, packet.background, null);
}

/** What happens next to a packet on its hop: it reaches a cut, the place where it is lost, or the far end. */
export function stageOf(world: World, direction: number, flight: Flight, lossAt: number | null): Transit['stage'] {
  if (isInHand(flight)) return 'arrive';
  const cut = world.links[direction >> 1]!.cut[direction & 1 ? 1 : 0];
  if (cut !== null) {
    const cutTime = reaches(flight, cut);
    if (cutTime >= world.time && cutTime <= flight.arrive && (lossAt === null || cutTime <= reaches(flight, lossAt))) {
      return 'reach';
    }
  }
  return lossAt === null ? 'arrive' : 'lose';
}

/** When that happens. A held packet waits indefinitely. */
export function stageTime(world: World, { stage, direction, flight, lossAt }: Transit): Nanoseconds {
  if (stage === 'arrive') return isInHand(flight) ? Infinity : flight.arrive;
  const position = stage === 'lose' ? lossAt : world.links[direction >> 1]!.cut[direction & 1 ? 1 : 0];
  return Math.max(reaches(flight, position!), world.time);
}

/** The delay up to the end of this hop. */
export function delayAfter({ flight, delay }: Transit): Delay {
  return {
    queueing: delay.queueing + (flight.transmitStart - flight.queuedAt) + (flight.held?.for ?? 0),
    transmission: delay.transmission + (flight.transmitEnd - flight.transmitStart),
    propagation: delay.propagation + propagation(flight),
  };
}

/** What all packets from one node to another have in common. */
type Flow = Pick<Packet, 'source' | 'destination'>;

/**
 * Where a packet leaves a node: by its forwarding table; a node on which none was installed reaches its neighbours over
 * their links. Among equal-cost paths, a flow (source, destination) always takes the same one.
 * @returns null when there is no route
 */
export function routeFrom(world: World, key: DrawWords, from: number, packet: Flow): Exit | null {
  const node = world.nodes[from]!;
  const destination = world.nodes[packet.destination]!;
  if (node.routes === null) return directRoute(world, from, packet.destination);
  const next = tableGet(node.routes, destination.spec.id)?.next;
  if (!next || next.length === 0) return null;
  const chosen = next.length === 1 ? next[0]! : next[flowChoice(world, key, node, packet, next)]!;
  const direction = leaving(world, chosen.link, from);
  if (direction === null) return null;
  const end = world.links[direction >> 1]!.ends[1 - (direction & 1)]!;
  return {
    direction,
    via: world.nodes[end]!.spec.id === chosen.node ? -1 : (world.nodeIndices.get(chosen.node) ?? -1),
  };
}

/** Where a packet leaves a switch, which looks only at the address of the next hop. */
export function passOn(world: World, from: number, via: number): Exit | null {
  const exit = directRoute(world, from, via);
  return exit && { ...exit, via };
}

/** The links that such packets cross, as the tables stand; null where they do not arrive. */
export function wayOf(world: World, key: DrawWords, flow: Flow): readonly LinkId[] | null {
  const links: LinkId[] = [];
  let [at, via] = [flow.source, -1];
  while (at !== flow.destination) {
    const exit: Exit | null = via >= 0 && via !== at ? passOn(world, at, via) : routeFrom(world, key, at, flow);
    const link = exit && world.links[exit.direction >> 1]!;
    // A path with more links than the network has is a loop.
    if (!link || !carries(world, link, exit.direction & 1 ? 1 : 0) || links.length > world.links.length) return null;
    links.push(link.spec.id);
    [at, via] = [link.ends[exit.direction & 1 ? 0 : 1], exit.via];
  }
  return links;
}

/** The direction of a link that leads away from this node; null where there is no such link here. */
export function leaving(world: World, id: LinkId, from: number): number | null {
  const link = findLink(world, id);
  if (link < 0) return null;
  const { ends } = world.links[link]!;
  return ends[0] === from ? 2 * link : ends[1] === from ? 2 * link + 1 : null;
}

function directRoute(world: World, from: number, to: number): Exit | null {
  const node = world.nodes[from]!;
  node.ways ??= waysOf(world, node, from);
  const ways = node.ways.get(to);
  if (!ways) return null;
  return ways.length === 1
    ? ways[0]!
    : (ways.find(({ direction }) => world.links[direction >> 1]!.told[direction & 1 ? 1 : 0]) ?? ways[0]!);
}

/** A node's outgoing links by neighbour, so that a balancer with a thousand servers finds a link without searching. */
function waysOf(world: World, node: NodeRecord, from: number): NonNullable<NodeRecord['ways']> {
  const ways = new Map<number, Exit[]>();
  for (const link of node.links) {
    const { ends } = world.links[link]!;
    const side = ends[0] === from ? 0 : 1;
    const known = ways.get(ends[1 - side]!);
    const exit = { direction: 2 * link + side, via: -1 };
    if (known) known.push(exit);
    else ways.set(ends[1 - side]!, [exit]);
  }
  return ways;
}

function flowChoice(world: World, key: DrawWords, node: NodeRecord, packet: Flow, next: readonly NextHop[]): number {
  const source = world.nodes[packet.source]!.words;
  const destination = world.nodes[packet.destination]!.words;
  const whose: DrawWords = [
    (node.words[0] ^ source[0]) >>> 0,
    (node.words[1] ^ Math.imul(destination[0], 0x9e3779b1)) >>> 0,
  ];
  return drawBelow(key, whose, 0, Purpose.path, next.length);
}

/** Ends a packet in a node, at once, as an event of its own. */
export function scheduleDrop(
  world: World,
  packet: Packet,
  reason: DropReason,
  node: number,
  cause: number | null,
  link: number | null = null,
): void {
  schedule(
    world,
    world.time,
    { kind: 'drop', packet, reason, node, link, position: link === null ? null : 0, transit: null },
    cause,
    packet.background,
    null,
  );
}

/** Whether this direction of a link works: it is not cut, and both ends are running. */
export function carries(world: World, link: LinkRecord, side: 0 | 1): boolean {
  return !link.removed && link.cut[side] === null && isUp(world, link.ends[0]) && isUp(world, link.ends[1]);
}

export function isUp(world: World, node: number): boolean {
  const record = world.nodes[node]!;
  return record.up && !record.removed;
}
