/**
 * The diagram's digest of one chunk: a few numbers per event and arrow, without messages or states, so that a hundred
 * thousand packets take only a few megabytes.
 */
import type { PacketInFlight, EventChunk } from '../../../../workers/service/contract.ts';
import { arrivedPacket, type Effect, type TapeEvent } from '../../../../workers/core/model/event.ts';
import type { Intervention } from '../../../../workers/core/model/intervention.ts';
import {
  arrivalTime,
  positionAt,
  type DropReason,
  type Flight,
  type PacketId,
} from '../../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../../workers/core/model/time.ts';
import type { LinkId, NodeId } from '../../../../workers/core/model/topology.ts';
import { leads, termOf, type LayerView } from '../../../base/protocols/appearance.ts';
import { linkJoinsEnds } from '../../../run/frames/connection.ts';
import { kindOf, type ArrowKind } from './kinds.ts';

/** One packet on one hop: from the event that put it there to the one that took it off. */
export type Arrow = {
  readonly packet: PacketId;
  readonly kind: ArrowKind;
  /** The ends of this hop. */
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sent: number;
  /** Infinity if the packet is still in flight at the end of the piece. */
  readonly ended: number;
  /** When the packet entered the transmit queue, when its first bit left, and when the hop ended (or is due to). */
  readonly queuedAt: Nanoseconds;
  readonly left: Nanoseconds;
  readonly endedAt: Nanoseconds;
  /** The packet's progress, from the hop's sender (0) to its receiver (1). */
  readonly reached: number;
  /** Why the packet was dropped or rejected; null if it arrived or is in flight. */
  readonly lost: DropReason | null;
  /** A hold by the user: its start, its duration (Infinity until released), and its position on the hop. */
  readonly held: { readonly at: Nanoseconds; readonly for: Nanoseconds; readonly where: number } | null;
};

/** The state of a node that its lifeline shows. */
export type Life = {
  readonly up: boolean;
  /** The role of the highest process that has one. */
  readonly role: string | null;
  readonly process: string | null;
  /** Whether the node is the leader of its term. */
  readonly leads: boolean;
  /** The node's term, if its protocol has terms. */
  readonly term: number | null;
};

/** A change of a node's state at an event. `life` is null for a removed node. */
export type LifeChange = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly node: NodeId;
  readonly life: Life | null;
};
export type LinkChange = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly link: LinkId;
  readonly ends: readonly [NodeId, NodeId];
  readonly joins: boolean;
};
/** An intervention and its target nodes: for a link that was cut or restored, the link's ends. */
export type Action = { readonly event: number; readonly time: Nanoseconds; readonly nodes: readonly NodeId[] };
/** A packet that ended in a node, without having come from a link. */
export type Stop = { readonly event: number; readonly time: Nanoseconds; readonly node: NodeId };

export type DiagramPiece = {
  /** Chunks are numbered from 0; this one holds the events from `first` on. */
  readonly number: number;
  readonly first: number;
  readonly count: number;
  /** The time of the first event (0 for the first piece), and of the event after the last (Infinity if none). */
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  readonly ended: boolean;
  /** Per event: its time, its node (null: none), and its cause (−1: none). */
  readonly times: Float64Array;
  readonly nodes: readonly (NodeId | null)[];
  readonly causes: Int32Array;
  /** The packets that ended in this piece, ordered by their ends, and those still in flight. */
  readonly arrows: readonly Arrow[];
  readonly open: readonly Arrow[];
  /** The longest duration of an arrow that ended in this piece. */
  readonly longest: { readonly time: Nanoseconds; readonly events: number };
  readonly stops: readonly Stop[];
  readonly lives: ReadonlyMap<NodeId, Life>;
  readonly lifeChanges: readonly LifeChange[];
  /** The links at the piece's start, and whether each connects its ends. */
  readonly links: ReadonlyMap<LinkId, { readonly ends: readonly [NodeId, NodeId]; readonly joins: boolean }>;
  readonly linkChanges: readonly LinkChange[];
  readonly actions: readonly Action[];
};

function lifeOf(up: boolean, processes: readonly LayerView[]): Life {
  const role = processes.findLast(({ view }) => view.role !== undefined);
  const term = processes.findLast((each) => termOf(each) !== undefined);
  return {
    up,
    role: role?.view.role ?? null,
    process: role?.process ?? null,
    leads: role !== undefined && leads(role),
    term: (term && termOf(term)) ?? null,
  };
}

function sameLife(a: Life, b: Life): boolean {
  return a.up === b.up && a.role === b.role && a.process === b.process && a.term === b.term;
}

/** Records the changes of nodes and links in a chunk, for the lifelines and cracks. */
class LifeRecorder {
  readonly lives = new Map<NodeId, Life>();
  readonly lifeChanges: LifeChange[] = [];
  readonly links = new Map<LinkId, { readonly ends: readonly [NodeId, NodeId]; readonly joins: boolean }>();
  readonly linkChanges: LinkChange[] = [];
  private readonly now = new Map<NodeId, { up: boolean; processes: readonly LayerView[]; life: Life }>();
  private readonly ends = new Map<LinkId, readonly [NodeId, NodeId]>();

  constructor({ opening }: EventChunk) {
    for (const { spec, up, processes } of opening.nodes) {
      const life = lifeOf(up, processes);
      this.lives.set(spec.id, life);
      this.now.set(spec.id, { up, processes, life });
    }
    for (const { spec, state } of opening.links) {
      this.links.set(spec.id, { ends: spec.ends, joins: linkJoinsEnds(state) });
      this.ends.set(spec.id, spec.ends);
    }
  }

  event(event: TapeEvent): void {
    for (const effect of event.effects) this.effect(effect, event);
    const { node, process, view } = event;
    const now = node === null ? undefined : this.now.get(node);
    if (node === null || process === null || !view || !now) return;
    const known = now.processes.some((each) => each.process === process);
    const processes = known
      ? now.processes.map((each) => (each.process === process ? { process, view } : each))
      : [...now.processes, { process, view }];
    this.live(event, node, now.up, processes);
  }

  /** The nodes that an intervention targets, if it names a node or a link. */
  nodesOf(action: Intervention): readonly NodeId[] {
    if ('link' in action && typeof action.link === 'string') return this.ends.get(action.link) ?? [];
    return 'node' in action && typeof action.node === 'string' ? [action.node] : [];
  }

  private effect(effect: Effect, event: TapeEvent): void {
    switch (effect.kind) {
      case 'node':
        return this.live(event, effect.node, effect.up, effect.up ? (this.now.get(effect.node)?.processes ?? []) : []);
      case 'added-node':
        return this.live(event, effect.node.id, true, []);
      case 'removed-node':
        this.now.delete(effect.node);
        this.lifeChanges.push({ event: event.event, time: event.time, node: effect.node, life: null });
        return;
      case 'link':
        return this.link(event, effect.link, linkJoinsEnds(effect.state));
      case 'added-link':
        this.ends.set(effect.link.id, effect.link.ends);
        return this.link(event, effect.link.id, true);
      case 'removed-link':
        return this.link(event, effect.link, false);
      default:
    }
  }

  private live({ event, time }: TapeEvent, node: NodeId, up: boolean, processes: readonly LayerView[]): void {
    const before = this.now.get(node)?.life;
    const life = lifeOf(up, processes);
    const same = before !== undefined && sameLife(before, life);
    this.now.set(node, { up, processes, life: same ? before : life });
    if (!same) this.lifeChanges.push({ event, time, node, life });
  }

  private link({ event, time }: TapeEvent, link: LinkId, joined: boolean): void {
    const ends = this.ends.get(link);
    if (ends) this.linkChanges.push({ event, time, link, ends, joins: joined });
  }
}

/** Follows packets from hop to hop through a chunk. */
class ArrowRecorder {
  readonly arrows: Arrow[] = [];
  readonly stops: Stop[] = [];
  readonly longest = { time: 0, events: 0 };
  private readonly flying = new Map<
    PacketId,
    { readonly kind: ArrowKind; readonly flight: Flight; readonly sent: number }
  >();
  /** The process that made a packet, which forwarding nodes do not know. */
  private readonly processes = new Map<PacketId, string>();

  depart({ packet, process, message, flight, sent }: Omit<PacketInFlight, 'to' | 'bytes'>): void {
    this.processes.set(packet, process);
    this.flying.set(packet, { kind: kindOf(message, process), flight, sent });
  }

  event(event: TapeEvent): void {
    const { input } = event;
    const arrived = arrivedPacket(input);
    if (arrived !== undefined) this.end(event, arrived, 1, null);
    if (input.kind === 'drop') {
      const flew = this.end(event, input.packet, input.position ?? 1, input.reason);
      if (!flew && event.node !== null) {
        this.stops.push({ event: event.event, time: event.time, node: event.node });
      }
    }
    for (const effect of event.effects) this.effect(effect, event);
  }

  /** The packets still in flight after the last event. */
  open(): Arrow[] {
    return [...this.flying].map(([packet, { kind, flight, sent }]) => ({
      ...hop(packet, kind, flight, sent),
      ended: Infinity,
      endedAt: arrivalTime(flight),
      reached: 1,
      lost: null,
    }));
  }

  private effect(effect: Effect, event: TapeEvent): void {
    switch (effect.kind) {
      case 'send':
        if (!effect.flight) return;
        return this.depart({
          packet: effect.packet,
          process: this.processes.get(effect.packet) ?? event.process ?? '',
          message: effect.message,
          flight: effect.flight,
          sent: event.event,
        });
      case 'flight':
        // A delayed packet keeps its original send event; a duplicate begins at this event.
        return this.depart({ ...effect, sent: this.flying.get(effect.packet)?.sent ?? event.event });
      case 'lost':
        this.end(event, effect.packet, effect.position, 'hand');
        return;
      default:
    }
  }

  private end({ event, time }: TapeEvent, packet: PacketId, reached: number, lost: DropReason | null): boolean {
    const flown = this.flying.get(packet);
    if (!flown) return false;
    this.flying.delete(packet);
    const arrow = { ...hop(packet, flown.kind, flown.flight, flown.sent), ended: event, endedAt: time, reached, lost };
    this.arrows.push(arrow);
    this.longest.time = Math.max(this.longest.time, time - arrow.queuedAt);
    this.longest.events = Math.max(this.longest.events, event - arrow.sent);
    return true;
  }
}

function hop(
  packet: PacketId,
  kind: ArrowKind,
  flight: Flight,
  sent: number,
): Omit<Arrow, 'ended' | 'endedAt' | 'reached' | 'lost'> {
  const { from, to, queuedAt, transmitStart, held } = flight;
  return {
    packet,
    kind,
    from,
    to,
    sent,
    queuedAt,
    left: transmitStart,
    held: held ? { at: held.at, for: held.for ?? Infinity, where: positionAt(flight, held.at).head } : null,
  };
}

/** @param length the number of events in a full chunk; a shorter chunk is the last */
export function pieceOf(chunk: EventChunk, length: number): DiagramPiece {
  const { opening, events } = chunk;
  const first = opening.event + 1;
  const lives = new LifeRecorder(chunk);
  const arrows = new ArrowRecorder();
  for (const packet of opening.flights) arrows.depart(packet);
  const actions: Action[] = [];
  for (const event of events) {
    lives.event(event);
    arrows.event(event);
    const { input } = event;
    if (input.kind === 'intervention' && input.applied) {
      actions.push({ event: event.event, time: event.time, nodes: lives.nodesOf(input.intervention.do) });
    }
  }
  return {
    number: Math.floor(first / length),
    first,
    count: events.length,
    from: first === 0 ? 0 : (events[0]?.time ?? opening.time),
    until: chunk.nextTime ?? Infinity,
    ended: chunk.nextTime === null || events.length < length,
    times: Float64Array.from(events, ({ time }) => time),
    nodes: events.map(({ node }) => node),
    causes: Int32Array.from(events, ({ cause }) => cause ?? -1),
    arrows: arrows.arrows,
    open: arrows.open(),
    longest: arrows.longest,
    stops: arrows.stops,
    lives: lives.lives,
    lifeChanges: lives.lifeChanges,
    links: lives.links,
    linkChanges: lives.linkChanges,
    actions,
  };
}
