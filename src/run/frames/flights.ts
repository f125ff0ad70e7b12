/** Indexes a chunk (a block of consecutive events) to find the packets in flight, or just lost, after any event. */
import type { PacketInFlight, EventChunk } from '../../../workers/service/contract.ts';
import { arrivedPacket, type Effect, type TapeEvent } from '../../../workers/core/model/event.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { TornPacket } from '../state/types.ts';
import { lastIndexWhere } from '../../../workers/core/util/binary-search.ts';

/**
 * How long a lost packet stays on screen, drawn torn in two. This is simulated time, so that playing backward mirrors
 * playing forward.
 */
export const TORN_FOR: Nanoseconds = 40_000_000;

/**
 * The number of events between two checkpoints of the packets in flight. A lookup scans forward from the nearest
 * earlier checkpoint.
 */
const CHECKPOINT_EVERY = 64;

/** One packet on one hop, from the event that puts the packet on the link to the event that takes the packet off. */
type Span = { readonly packet: PacketInFlight; readonly start: number; end: number };

type Dropped = Pick<TornPacket, 'packet' | 'reason'> & Partial<Pick<TornPacket, 'link' | 'position'>>;

type Loss = Omit<TornPacket, 'age'> & { readonly event: number; readonly time: Nanoseconds };

export type FlightIndex = {
  readonly first: number;
  /** Each packet's crossing of a link, in the order of departure. */
  readonly spans: readonly Span[];
  /**
   * For each event of the chunk (index 0 is the event `first`), how many of the link crossings in `spans` start before
   * that event.
   */
  readonly startsBefore: readonly number[];
  /** The packets in flight at the chunk's start, and then after every `CHECKPOINT_EVERY` events. */
  readonly checkpoints: readonly (readonly Span[])[];
  readonly losses: readonly Loss[];
};

/** Reads a chunk's events in order, and records when each packet enters a link, leaves it, or is lost. */
class FlightRecorder {
  readonly spans: Span[] = [];
  readonly losses: Loss[] = [];
  private readonly flying = new Map<PacketId, Span>();
  private readonly processes = new Map<PacketId, string>();

  depart(packet: PacketInFlight, event: number): void {
    const span: Span = { packet, start: event, end: Infinity };
    this.spans.push(span);
    this.flying.set(packet.packet, span);
    this.processes.set(packet.packet, packet.process);
  }

  end(packet: PacketId, event: number): PacketInFlight | null {
    const span = this.flying.get(packet);
    if (!span) return null;
    span.end = event;
    this.flying.delete(packet);
    return span.packet;
  }

  input(event: TapeEvent): void {
    const { input } = event;
    const arrived = arrivedPacket(input);
    if (arrived !== undefined) this.end(arrived, event.event);
    if (input.kind === 'drop') this.lose(input, event);
  }

  effect(effect: Effect, event: TapeEvent): void {
    if (effect.kind === 'send' && effect.flight) {
      const { packet, to, bytes, message, flight } = effect;
      // A forwarded packet stays attributed to the process that first sent it.
      const process = this.processes.get(packet) ?? event.process ?? '';
      this.depart({ packet, process, to, bytes, message, flight, sent: event.event }, event.event);
    } else if (effect.kind === 'flight') {
      // The packet's arrival was rescheduled, or it is a new duplicate.
      const { packet, process, to, bytes, message, flight } = effect;
      const sent = this.end(packet, event.event)?.sent ?? event.event;
      this.depart({ packet, process, to, bytes, message, flight, sent }, event.event);
    } else if (effect.kind === 'lost') this.lose({ ...effect, reason: 'hand' }, event);
  }

  /** Ends a packet's flight. Only a loss at a place on a link is drawn. */
  private lose({ packet, link, position, reason }: Dropped, { event, time }: TapeEvent): void {
    const lost = this.end(packet, event);
    if (!lost || link === undefined || position === undefined) return;
    const { process, message, flight } = lost;
    this.losses.push({ packet, process, message, link, from: flight.from, position, reason, event, time });
  }
}

export function indexFlights(chunk: EventChunk): FlightIndex {
  const recorder = new FlightRecorder();
  const first = chunk.opening.event + 1;
  // Sort the packets already in flight by when they were sent, so that their drawing order is the same in every chunk.
  for (const packet of [...chunk.opening.flights].sort((a, b) => a.sent - b.sent)) {
    recorder.depart(packet, chunk.opening.event);
  }
  const startsBefore: number[] = [];
  for (const event of chunk.events) {
    startsBefore.push(recorder.spans.length);
    recorder.input(event);
    for (const effect of event.effects) recorder.effect(effect, event);
  }
  startsBefore.push(recorder.spans.length);
  const index = { first, spans: recorder.spans, startsBefore, losses: recorder.losses };
  return { ...index, checkpoints: checkpointsOf(index, chunk.events.length) };
}

function checkpointsOf(index: Omit<FlightIndex, 'checkpoints'>, events: number): readonly (readonly Span[])[] {
  const checkpoints: Span[][] = [];
  let flying: Span[] = [];
  for (let done = 0; done <= events; done += CHECKPOINT_EVERY) {
    const event = index.first - 1 + done;
    const since = done === 0 ? 0 : index.startsBefore[done - CHECKPOINT_EVERY]!;
    flying = [...flying, ...index.spans.slice(since, index.startsBefore[done])].filter((span) => span.end > event);
    checkpoints.push(flying);
  }
  return checkpoints;
}

/** The packets that are on a link after `event`, in the order in which they were put there. */
export function packetsAfter(index: FlightIndex, event: number): PacketInFlight[] {
  const done = event - index.first + 1;
  const checkpoint = Math.floor(done / CHECKPOINT_EVERY);
  const before = index.checkpoints[checkpoint] ?? [];
  const packets: PacketInFlight[] = [];
  for (const span of before) if (span.end > event) packets.push(span.packet);
  const from = index.startsBefore[checkpoint * CHECKPOINT_EVERY] ?? 0;
  const to = index.startsBefore[done] ?? 0;
  for (let at = from; at < to; at++) {
    const span = index.spans[at]!;
    if (span.end > event) packets.push(span.packet);
  }
  return packets;
}

/**
 * The lost packets that are still drawn: lost at or before `event`, less than `TORN_FOR` before `time`. Oldest first.
 */
export function tornAt(index: FlightIndex, event: number, time: Nanoseconds): TornPacket[] {
  const torn: TornPacket[] = [];
  for (let at = lastIndexWhere(index.losses, (loss) => loss.event <= event); at >= 0; at--) {
    const { event: _event, time: lostAt, ...packet } = index.losses[at]!;
    const age = time - lostAt;
    if (age >= TORN_FOR) break;
    torn.push({ ...packet, age });
  }
  return torn.reverse();
}
