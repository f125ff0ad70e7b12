/** Chooses how long each failure of a system lasts: until its parts have reacted, and enough work has reached it. */
import type { Failure, WeakSpotMethod } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { countSlots, isSilent, listReactions } from '../../protocols/systems/parts/reactions.ts';
import { FEW_UNITS } from '../runs/effect/effect.ts';
import type { Runnable } from '../runs/run.ts';
import { countPacketsAt } from './failures.ts';
import { DURATION_MAX, runUntil } from './period.ts';
import { isSameFailure } from './report/rows.ts';

/** Few, because each needs a run without a failure. */
const LENGTHS = [10, 15, 30, 45, 60, 90, 120, 180, 300, 450, 750].map((seconds) => seconds * SECOND);
/** A failure lasts this many times as long as the reaction, so that it shows what comes after. */
const MARGIN = 1.25;
/** A trial grows up to so many events to outlast a reaction, or to reach a part that is rarely called. */
const EVENTS_MAX = { reaction: 1_000_000, traffic: 100_000 };
/** A call takes two packets, and the number of calls varies. */
const PACKETS_WANTED = 3 * FEW_UNITS;
/** Waiting calls fill a caller's workers or pool within the first third of a trial. */
const PACKETS_PER_SLOT = 2 * 3;

export class TrialLengths {
  readonly #subject: Runnable;
  readonly #kernel: Kernel;
  readonly #from: Nanoseconds;
  readonly #eventsBefore: number;
  readonly #packetsBefore: ReadonlyMap<Failure, number>;

  /** @param kernel the run without a failure, just before `from`. It has to run on before `choose` */
  constructor(subject: Runnable, kernel: Kernel, from: Nanoseconds, failures: readonly Failure[]) {
    this.#subject = subject;
    this.#kernel = kernel;
    this.#from = from;
    this.#eventsBefore = kernel.world.event;
    this.#packetsBefore = new Map(failures.map((failure) => [failure, countPacketsAt(kernel, failure)]));
  }

  #packetRate(failure: Failure): number {
    const packets = countPacketsAt(this.#kernel, failure) - this.#packetsBefore.get(failure)!;
    return packets / (this.#kernel.world.time - this.#from);
  }

  /** The shortest length that suffices, or else the longest that the events allow. */
  #fit(wanted: Nanoseconds, events: number): Nanoseconds {
    const { event, time } = this.#kernel.world;
    const allowed = LENGTHS.filter((length) => length * (event - this.#eventsBefore) <= events * (time - this.#from));
    return allowed.find((length) => length >= wanted) ?? allowed.at(-1) ?? 0;
  }

  choose({ duration: stated, lengths = [] }: WeakSpotMethod, usual: Nanoseconds) {
    const parts = expansionOf(this.#subject.scenario, this.#subject.registry)?.parts ?? [];
    const isFree = stated === undefined && parts.length > 0;
    const isByDesign = isFree || lengths.length > 0;
    const failures = [...this.#packetsBefore.keys()];
    // The instances of a part share a length, so that two designs compare.
    const rateOfPart = (failure: Failure): number =>
      Math.max(...failures.filter((other) => isSameFailure(other, failure)).map((other) => this.#packetRate(other)));
    const lengthsOf = (failure: Failure) =>
      lengths.filter((other) => isSameFailure(other.failure, failure)).map(({ duration }) => duration);
    const rare = isByDesign ? failures.filter((failure) => rateOfPart(failure) * usual < FEW_UNITS) : [];
    const longest = this.#fit(isFree ? DURATION_MAX : Math.max(0, ...rare.flatMap(lengthsOf)), EVENTS_MAX.traffic);
    if (rare.length > 0) runUntil(this.#kernel, Math.max(this.#kernel.world.time, this.#from + longest));
    return failures.map((failure) => {
      const failed = parts.filter(({ name }) => failure.kind === 'region' || failure.parts.includes(name));
      const reactions = isByDesign ? listReactions(parts, failed, failure.fault) : [];
      // A longer timer is waited for only where harm builds up meanwhile.
      const buildsUp = ['deploy', 'slow', 'burst'].includes(failure.fault);
      const reaction = Math.max(0, ...reactions.filter((time) => time < DURATION_MAX || buildsUp));
      const filling = isSilent(failure.fault)
        ? (PACKETS_PER_SLOT * countSlots(parts, failed)) / rateOfPart(failure)
        : 0;
      const rate = rare.includes(failure) ? rateOfPart(failure) : 0;
      const own = [
        reaction >= usual ? this.#fit(MARGIN * reaction, EVENTS_MAX.reaction) : 0,
        filling > usual && filling < DURATION_MAX ? this.#fit(filling, EVENTS_MAX.traffic) : 0,
        rate * longest >= FEW_UNITS ? this.#fit(PACKETS_WANTED / rate, EVENTS_MAX.traffic) : 0,
      ];
      const duration = Math.max(usual, ...(isFree ? own : lengthsOf(failure)));
      return {
        failure,
        duration,
        reaction: Math.max(0, ...reactions),
        hasTraffic: this.#packetRate(failure) * duration >= FEW_UNITS,
      };
    });
  }
}
