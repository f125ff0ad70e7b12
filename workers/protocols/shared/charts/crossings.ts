/** Packets on links over time, and the delay of a message that follows from them. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { Flight, PacketId } from '../../../core/model/packet.ts';
import { propagationDelay } from '../../../core/model/packet.ts';
import type { Crossing, MessageDelay } from '../../../core/model/presentation/diagram.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { LinkDirection, NodeId } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';

/** The events at which a packet is sent, arrives or is lost. */
export const PACKET_EVENTS = ['start', 'receive', 'timer', 'request', 'told', 'hop', 'drop', 'intervention'] as const;

/** The number of newest crossings kept. */
const KEPT = 120;

type Label = Pick<Crossing, 'text' | 'isAnswer' | 'isRepeated'>;

function change(crossings: Crossing[], packet: PacketId, changes: Partial<Crossing>): void {
  const at = crossings.findLastIndex((crossing) => crossing.packet === packet);
  if (at >= 0) crossings[at] = { ...crossings[at]!, ...changes };
}

/** Records, in place, the packets that arrive, are delayed or are lost in an event. */
export function endCrossings(crossings: Crossing[], { input, time, effects }: TapeEvent): void {
  if (input.kind === 'receive' && input.link !== null) change(crossings, input.packet, { ends: time });
  if (input.kind === 'drop') {
    const last = crossings.findLast(({ packet }) => packet === input.packet);
    const part = input.link === last?.link ? (input.position ?? 1) : 1;
    change(crossings, input.packet, { ends: time, part, isLost: true });
  }
  for (const effect of effects) {
    if (effect.kind === 'flight') change(crossings, effect.packet, { ends: effect.flight.arrive });
    if (effect.kind === 'lost') change(crossings, effect.packet, { ends: time, part: effect.position, isLost: true });
  }
}

function crossingOf(packet: PacketId, bytes: number, flight: Flight, label: Label): Crossing {
  const { link, from, to, queuedAt, transmitStart: leaves, transmitEnd, arrive: ends } = flight;
  const times = { queuedAt, leaves, transmission: transmitEnd - leaves, propagation: propagationDelay(flight), ends };
  return { packet, link, from, to, bytes, ...times, part: 1, isLost: false, ...label };
}

/** Adds, in place, the packets that an event puts on links, except those without a label. */
export function beginCrossings<Message extends Json>(
  crossings: Crossing[],
  { effects }: TapeEvent<Message>,
  labelOf: (message: Message) => Label | null,
): void {
  for (const effect of effects) {
    if (effect.kind !== 'send' || effect.flight === null) continue;
    const label = labelOf(effect.message);
    if (label) crossings.push(crossingOf(effect.packet, effect.bytes, effect.flight, label));
    if (crossings.length > KEPT) crossings.shift();
  }
}

export function directionBetween({ links }: Pick<WorldView, 'links'>, from: NodeId, to: NodeId): LinkDirection | null {
  const link = links.find(({ ends }) => ends.includes(from) && ends.includes(to));
  return link?.directions[link.ends[0] === from ? 0 : 1] ?? null;
}

export function transmissionTime(bytes: number, bandwidth = 0): Nanoseconds {
  return bandwidth === 0 ? 0 : Math.ceil((8 * bytes * SECOND) / bandwidth);
}

/** The time that a message takes in one piece to each node of a path, if the links are idle. */
export function idleDelays(worldView: Pick<WorldView, 'links'>, path: readonly NodeId[], bytes: number): Nanoseconds[] {
  let sum = 0;
  return path.map((node, at) => {
    const way = at === 0 ? null : directionBetween(worldView, path[at - 1]!, node);
    return (sum += transmissionTime(bytes, way?.bandwidth) + (way?.latency ?? 0));
  });
}

type Sent = Pick<MessageDelay, 'bytes' | 'packets' | 'packetBytes'> & { readonly sentAt: Nanoseconds };

/**
 * Splits the delay of a message. The first link transmits all of it, and each further link adds one packet's time.
 * @param hops the crossings of its last packet, in order
 */
export function delayOver(hops: readonly Crossing[], { sentAt, ...size }: Sent, worldView: WorldView): MessageDelay {
  const [first, last] = [hops[0]!, hops.at(-1)!];
  const bandwidth = directionBetween(worldView, first.from, first.to)?.bandwidth ?? 0;
  const isUniform = hops.every(
    (hop) => hop.transmission === transmissionTime(hop.bytes, bandwidth) && hop.propagation === first.propagation,
  );
  const onFirst = size.packets === 1 ? first.transmission : first.leaves + first.transmission - sentAt;
  // Behind a full packet, a shorter last one is no sooner through a link that is as fast as the first.
  const onFurther = (hop: Crossing) => (isUniform ? transmissionTime(size.packetBytes, bandwidth) : hop.transmission);
  const transmission = hops.slice(1).reduce((sum, hop) => sum + onFurther(hop), onFirst);
  const propagation = hops.reduce((sum, hop) => sum + hop.propagation, 0);
  return {
    ...size,
    to: last.to,
    links: hops.length,
    bandwidth: isUniform && bandwidth > 0 ? bandwidth : null,
    transmission,
    propagation,
    queueing: last.ends - sentAt - transmission - propagation,
  };
}
