/** Reads a tape and answers why something on it happened. */
import type { Course, PacketInFlight, Reason, Why } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Missing } from '../../core/model/invariant.ts';
import type { PacketId } from '../../core/model/packet.ts';
import { replayTo } from '../../core/tape/replay.ts';
import { courseOf } from './latency-breakdown.ts';
import { Facts } from './facts.ts';
import { wayBack, causesOfMissing, keepImportant } from './causal-chain.ts';
import { eventAt, kernelWithoutFolds } from '../runs/run.ts';

/** How many events later a missing message may still arrive. */
const AHEAD = 2000;
/** An operation during which more events happen is not followed through all of them. */
const COURSE_MAX = 50_000;

export class CausesReader {
  readonly #tape: Tape;
  readonly #kernel: Kernel;
  readonly #facts: Facts;

  constructor(tape: Tape) {
    this.#tape = tape;
    this.#facts = new Facts(tape.setup.registry);
    // No folds: the tape has already evaluated the checks.
    this.#kernel = kernelWithoutFolds(tape.setup);
  }

  *why(event: number, missing: Missing | null): Pausable<Why> {
    const end = Math.min(this.#tape.events, event + 1 + (missing ? AHEAD : 0));
    yield* replayTo(this.#kernel, end, (next) => this.#facts.add(next));
    const back = wayBack(this.#facts, event);
    // Only a message that arrived late has a duration to break down.
    const isLate =
      missing !== null && missing.node === this.#facts.actionOf(event).node && this.#facts.follows(event, missing.from);
    return {
      missing: missing ? yield* this.#important(causesOfMissing(this.#facts, event, missing)) : [],
      happened: yield* this.#important(back),
      course: isLate ? yield* this.#course(missing.from, event, back) : null,
    };
  }

  *#course(from: number, to: number, way: readonly number[]): Pausable<Course | null> {
    if (to - from > COURSE_MAX) return null;
    const kernel = yield* this.#tape.kernelAt(from);
    if (!kernel) return null;
    const events: TapeEvent[] = [];
    yield* replayTo(kernel, to + 1, (next) => events.push(next));
    const nameOf = (node: string | null) => kernel.world.nodes.find(({ spec }) => spec.id === node)?.spec.label ?? '–';
    return courseOf(events, way, nameOf);
  }

  *#important(way: readonly number[]): Pausable<readonly Reason[]> {
    const reasons: Reason[] = [];
    const important = keepImportant(this.#facts, way);
    for (const [at, number] of important.entries()) {
      const event = yield* eventAt(this.#tape, number);
      const via = way.slice(way.indexOf(number) + 1, way.indexOf(important[at + 1] ?? number));
      if (event) reasons.push({ ...(yield* this.#reason(event)), via });
    }
    return reasons;
  }

  *#reason(event: TapeEvent): Pausable<Reason> {
    if (event.input.kind !== 'drop' || event.cause === null) return { event };
    const sent = yield* eventAt(this.#tape, event.cause);
    const packet = sent && packetOf(sent, event.input.packet);
    return packet ? { event, packet } : { event };
  }
}

function packetOf({ event, process, effects }: TapeEvent, wanted: PacketId): PacketInFlight | null {
  for (const effect of effects) {
    if ((effect.kind !== 'send' && effect.kind !== 'flight') || effect.packet !== wanted || !effect.flight) continue;
    const { packet, to, bytes, message, flight } = effect;
    const owner = effect.kind === 'flight' ? effect.process : (process ?? '');
    return { packet, process: owner, to, bytes, message, flight, sent: event };
  }
  return null;
}
