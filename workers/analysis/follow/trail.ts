/** Collects the events of one unit: those with its notes, and those that send, forward, lose or receive its packets. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { originalPacketId, type Flight, type PacketId } from '../../core/model/packet.ts';
import type { TracedNote, UnitTrace, Tracer } from '../../core/model/presentation/tracer.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { Json } from '../../core/util/json.ts';
import { holdsObject } from '../../core/util/json-search.ts';
import { grouped } from '../../core/util/list.ts';
import { observationsOf, type Observation } from '../key-steps/observations.ts';

type Activity = 'queue' | 'work';

export type Departure = {
  readonly packet: PacketId;
  readonly to: NodeId;
  readonly flight: Flight | null;
  readonly message?: Json;
};

export type UnitVisit = {
  readonly event: TapeEvent;
  readonly node: NodeId | null;
  /** See `TracedNote`. */
  readonly copy: string;
  readonly observations: readonly Observation[];
  readonly departures: readonly Departure[];
  /** The visit that this one has waited for. */
  readonly previous: UnitVisit | undefined;
  /** The packet that has come from there. */
  readonly arrival: Departure | undefined;
  readonly label: ReturnType<NonNullable<UnitTrace['label']>>;
  readonly isPaused: boolean;
  /** The node at which this visit tries the unit again. */
  readonly retriedAt?: Json | undefined;
  /** What the unit does at this node from now on. */
  activity: Activity | undefined;
};

const placeOf = ({ node, copy }: Pick<UnitVisit, 'node' | 'copy'>): string => `${node} ${copy}`;

/** A note that names no copy is about that of the note before it. */
function groupByCopy(notes: readonly TracedNote[], first: string): ReadonlyMap<string, readonly TracedNote[]> {
  let last = first;
  return grouped(notes, ({ copy }) => (last = copy ?? last));
}

export class Trail {
  readonly visits: UnitVisit[] = [];
  /** The faults and repairs since the unit began, but for those of a node that holds it. */
  readonly actions: Observation[] = [];
  /** The last visit at each node. */
  readonly #atNode = new Map<NodeId | null, UnitVisit>();
  /** The last visit of each copy at each node. */
  readonly #atPlace = new Map<string, UnitVisit>();
  /** By a node that has passed it on: the node that has taken it up, and has not answered. */
  readonly #takers = new Map<NodeId | null, NodeId | null>();
  /** The visit that has last sent or forwarded each packet. */
  readonly senders = new Map<PacketId, UnitVisit>();
  readonly #received = new Set<PacketId>();
  readonly trace: UnitTrace;
  readonly roles: NonNullable<Tracer['roles']>;

  constructor(trace: UnitTrace, roles: Trail['roles']) {
    this.trace = trace;
    this.roles = roles;
  }

  /** Adds a visit for each copy of the unit that the event concerns. @param isEnd the event ends the unit */
  see(event: TapeEvent, kernel: Kernel, isEnd = false): void {
    const all = observationsOf(event, kernel);
    const notes = this.trace.read(
      all.filter(({ source }) => source === 'note' || source === 'check'),
      event,
      kernel.worldView,
    );
    for (const action of all) if (action.source === 'action') this.#seeAction(action, isEnd);
    if (event.input.kind === 'intervention') return;
    if (notes.length > 0) this.#adoptReply(event);
    const arrival = this.#findArrival(event);
    const departures = this.#listDepartures(event, kernel, arrival);
    if (!arrival && departures.length + notes.length === 0) return;
    const first = this.#findFirstCopy(event, notes);
    const lost = arrival ? all.filter(({ source }) => source === 'lost') : [];
    const notesByCopy = groupByCopy(notes, first);
    const departuresByCopy = grouped(
      departures,
      ({ message = null }) => this.trace.copyOf?.(message, event.node) ?? first,
    );
    for (const copy of new Set([...(arrival ? [first] : []), ...notesByCopy.keys(), ...departuresByCopy.keys()])) {
      const own = (notesByCopy.get(copy) ?? []).map((note): Observation => ({ source: 'note', ...note, event }));
      const isFirst = copy === first;
      this.#addVisit(kernel, {
        event,
        copy,
        observations: isFirst ? [...lost, ...own] : own,
        departures: departuresByCopy.get(copy) ?? [],
        arrival: isFirst ? arrival : undefined,
      });
    }
  }

  /** The copy that an event begins with: that of its first note or its packet, or else the one that has set its timer. */
  #findFirstCopy({ input, node, cause }: TapeEvent, notes: readonly TracedNote[]): string {
    const received = input.kind === 'receive' ? this.trace.copyOf?.(input.message, node) : undefined;
    const named = notes.find(({ copy }) => copy !== undefined)?.copy;
    if (received !== undefined) return named ?? received;
    const setter =
      this.trace.copyOf && this.visits.findLast((visit) => visit.node === node && visit.event.event === cause);
    return notes[0]?.copy ?? setter?.copy ?? named ?? this.#atNode.get(node)?.copy ?? '';
  }

  #addVisit(kernel: Kernel, part: Pick<UnitVisit, 'event' | 'copy' | 'observations' | 'departures' | 'arrival'>): void {
    const {
      event: { node },
      copy,
      observations,
      arrival,
    } = part;
    const last = this.#atPlace.get(placeOf({ node, copy }));
    const activity = this.#activityAfter(last, observations);
    const previous = arrival ? this.senders.get(arrival.packet) : this.#findLastPlace(node, last, activity);
    this.#add({
      ...part,
      node,
      previous,
      isPaused: node !== null && kernel.worldView.isPaused(node),
      label: this.trace.label?.(),
      retriedAt: observations.find(({ key }) => this.roles[key] === 'retry')?.args['to'],
      // A duplicate that arrives does not interrupt the work on the first copy.
      activity: arrival && last?.activity === 'work' && activity === 'queue' ? 'work' : activity,
    });
  }

  /** What a visit without a packet follows: the node's last visit, or its taker's if the unit is back from there. */
  #findLastPlace(node: NodeId | null, last: UnitVisit | undefined, activity: Activity | undefined) {
    const own = last ?? this.visits.at(-1);
    const taker = this.#atNode.get(this.#takers.get(node) ?? node);
    const isBack = activity === 'queue' || taker?.event.input.kind === 'intervention';
    return taker && isBack && !own?.activity ? taker : own;
  }

  /** Counts a received reply as the unit's packet if its sender's last visit has sent it: it need not name the unit. */
  #adoptReply({ input }: TapeEvent): void {
    if (input.kind !== 'receive' || this.senders.has(input.packet)) return;
    const sender = this.#atNode.get(input.from);
    const reply = sender?.event.effects
      .filter((effect) => effect.kind === 'send')
      .find(({ packet }) => packet === input.packet);
    // Its hops were not recorded, so its first flight is not its whole way.
    if (sender && reply) this.senders.set(reply.packet, { ...sender, departures: [{ ...reply, flight: null }] });
  }

  #add(visit: UnitVisit): void {
    const sender = visit.arrival && visit.previous;
    if (sender && visit.activity && visit.observations.length > 0) this.#leaveQueue(sender, visit.node);
    if (sender && this.#takers.get(visit.node) === sender.node) this.#takers.delete(visit.node);
    if (visit.arrival && visit.event.input.kind === 'receive') this.#received.add(visit.event.input.packet);
    this.visits.push(visit);
    this.#atNode.set(visit.node, visit);
    this.#atPlace.set(placeOf(visit), visit);
    for (const { packet } of visit.departures) this.senders.set(packet, visit);
  }

  /** Records that a receiver has taken the unit up, so that it is no longer in its sender's queue. */
  #leaveQueue(sender: UnitVisit, taker: NodeId | null): void {
    this.#takers.set(sender.node, taker);
    for (const visit of [sender, this.#atPlace.get(placeOf(sender))]) {
      if (visit?.activity === 'queue') visit.activity = undefined;
    }
  }

  /** Records an action. A crash or pause of a node that holds the unit, or that ends it, is a visit instead. */
  #seeAction(action: Observation, isEnd: boolean): void {
    if (this.visits.length === 0 || action.key === 'action.request') return;
    const target = String(action.args['node']);
    const previous = findBusy(this.visits.filter(({ node }) => node === target)) ?? this.#atNode.get(target);
    if (!previous || !(previous.activity ?? isEnd) || !['action.crash', 'action.pause'].includes(action.key)) {
      this.actions.push(action);
      return;
    }
    const { event } = action;
    this.#add({
      ...previous,
      event,
      previous,
      observations: [{ ...action, key: previous.activity ? action.key.replace('action', 'holder') : 'caller.crash' }],
      departures: [],
      arrival: undefined,
      activity: undefined,
    });
  }

  #activityAfter(last: UnitVisit | undefined, observations: readonly Observation[]): Activity | undefined {
    const lastWithRole = observations.findLast(({ key }) => this.roles[key]);
    if (!lastWithRole) return last?.activity;
    const kind = this.roles[lastWithRole.key];
    return kind === 'queue' || kind === 'work' ? kind : undefined;
  }

  #findArrival({ input, cause, node }: TapeEvent): Departure | undefined {
    // At a paused node, an event does not name the packet that waits.
    if (input.kind === 'wait' && input.what === 'message') {
      const sent = this.visits.flatMap(({ event, departures }) => (event.event === cause ? departures : []));
      return sent.find(({ to }) => to === node);
    }
    if (!('packet' in input)) return undefined;
    // A connection that ends reports all that it had no acknowledgement for.
    if (input.kind === 'drop' && this.#received.has(input.packet)) return undefined;
    const id = this.senders.has(input.packet) ? input.packet : originalPacketId(input.packet);
    return this.senders.get(id)?.departures.find(({ packet }) => packet === id);
  }

  #listDepartures(event: TapeEvent, { worldView }: Kernel, arrival: Departure | undefined): Departure[] {
    if (event.input.kind === 'hop') return arrival ? event.effects.filter((effect) => 'flight' in effect) : [];
    // A segment of a transport protocol holds the packets that it carries.
    return event.effects
      .filter((effect) => effect.kind === 'send')
      .filter(
        (send) =>
          this.trace.carries(send, event, worldView) ||
          holdsObject(send.message, ({ packet }) => typeof packet === 'string' && this.senders.has(packet)),
      );
  }
}

/** The latest of the places at which the unit is still in a queue, or worked on, after these visits. */
export function findBusy(visits: readonly UnitVisit[]): UnitVisit | undefined {
  const last = new Map(visits.map((visit) => [placeOf(visit), visit]));
  // A crash or a pause stops all copies at its node.
  const stops = visits.filter(({ event }) => event.input.kind === 'intervention');
  const isStopped = ({ node, event }: UnitVisit) =>
    stops.some((stop) => stop.node === node && stop.event.event > event.event);
  return visits.findLast((visit) => visit.activity && last.get(placeOf(visit)) === visit && !isStopped(visit));
}
