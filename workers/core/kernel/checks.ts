import type { NoteArgs } from '../model/event.ts';
import {
  LOSSES_MAX,
  VIOLATIONS_MAX,
  type Circumstances,
  type Invariant,
  type Undecided,
  type WorldView,
} from '../model/invariant.ts';
import type { ProtocolEntry } from '../model/protocol.ts';
import { MILLISECOND, type Nanoseconds } from '../model/time.ts';
import { isMistake } from './handlers.ts';
import { Liveness } from './liveness.ts';
import type { Setup, World } from './world.ts';

/** A run's invariants, and what is judged between events. Their values come first in `world.folds`. */
export class Checks {
  readonly invariants: readonly Invariant[];
  readonly liveness: readonly Liveness[];
  /** Invariants that have a deadline, the soonest first. */
  readonly #deadlines: readonly {
    readonly invariant: Invariant;
    readonly deadline: Nanoseconds;
    readonly protocol: string;
  }[];

  constructor({ scenario, skipsSelfTests }: Setup, entries: readonly ProtocolEntry[]) {
    const isTrusted = skipsSelfTests && scenario.bugs.length === 0;
    const declared = entries
      .flatMap((entry) => entry.invariants)
      .filter(({ isSelfTest }) => !(isTrusted && isSelfTest));
    this.invariants = declared.filter((invariant) => invariant.concerns?.(scenario) ?? true);
    this.liveness = this.invariants.flatMap((invariant, fold) =>
      invariant.within === undefined ? [] : [new Liveness(invariant, fold, scenario)],
    );
    this.#deadlines = entries
      .flatMap(({ invariants, protocol }) => invariants.map((invariant) => ({ invariant, protocol: protocol.name })))
      .flatMap((owned) =>
        owned.invariant.deadline === undefined ? [] : [{ ...owned, deadline: owned.invariant.deadline }],
      )
      .sort((a, b) => a.deadline - b.deadline);
  }

  /** Checks the invariants that must hold once the run is quiescent. @param time when the run became quiescent */
  settled(world: World, worldView: WorldView, time: Nanoseconds): void {
    for (const [index, invariant] of this.invariants.entries()) {
      const wrong = invariant.within === undefined && invariant.settled?.(worldView, world.folds[index]);
      if (wrong) violate(world, invariant, world.event - 1, time, wrong);
    }
  }

  /** Records a violation for each liveness property that is false and whose deadline passes before the next event. */
  judgeLiveness(world: World, worldView: WorldView, nextTime: Nanoseconds): void {
    for (const property of this.liveness) {
      const time = property.violatedAt(world, nextTime);
      if (time === null) continue;
      try {
        const args = property.invariant.settled!(worldView, undefined);
        const waited = Math.round((time - world.lastDisturbance) / MILLISECOND) / 1000;
        const form = nextTime === Infinity ? 'stuck' : 'late';
        if (args) violate(world, property.invariant, world.event - 1, time, { ...args, waited, form });
      } catch (error) {
        haltAtMistake(world, error);
      }
    }
  }

  /**
   * The checks that are neither violated nor known to hold.
   * @param time the time up to which the simulation state is known not to change
   */
  undecided(world: World, time: Nanoseconds): readonly Undecided[] {
    return this.invariants.flatMap((invariant, index) => {
      const why = invariant.unknown?.(world.folds[index]!)
        ? 'budget'
        : this.liveness.find((property) => property.invariant === invariant)?.undecided(world, time);
      return why ? [{ invariant: invariant.name, why }] : [];
    });
  }

  /**
   * For each "sometimes" assertion (a state that some run should reach), the time at which this run first reached it,
   * or null.
   */
  reached(world: World): { readonly [name: string]: Nanoseconds | null } {
    return Object.fromEntries(
      this.invariants.flatMap(({ name, sense }, index) =>
        sense === 'sometimes' ? [[name, world.folds[index] as Nanoseconds | null]] : [],
      ),
    );
  }

  /**
   * Invariants may set a deadline by which the run must be quiescent. Returns the next such deadline, as a duration
   * since the last intervention or request; Infinity if none is left.
   * @param passed the number of deadlines that have already passed
   */
  deadlineAfter(passed: number): Nanoseconds {
    return this.#deadlines[passed]?.deadline ?? Infinity;
  }

  /**
   * Records a violation because a protocol is still busy at the deadline by which its invariant requires quiescence.
   * @param busy the protocol of the next queued event, ignoring background work such as heartbeats
   * @returns false, and records nothing, if `busy` is not the invariant's protocol, or if the invariant has extended
   * its deadline beyond now
   */
  overdue(world: World, worldView: WorldView, busy: string | null): boolean {
    const { invariant, deadline: usual, protocol } = this.#deadlines[world.overdue]!;
    if (busy !== protocol) return false;
    const deadline = usual + (invariant.extension?.(worldView) ?? 0);
    if (world.time <= world.lastDisturbance + deadline) return false;
    world.overdue++;
    violate(world, invariant, world.event - 1, world.time, { deadline });
    return true;
  }
}

/**
 * Halts the run when a check in the user's own code throws, so that the exception is reported as an error at its line,
 * not as a violation. Rethrows any other error.
 */
export function haltAtMistake(world: World, error: unknown): void {
  if (!isMistake(error)) throw error;
  world.halt ??= { key: error.key, args: error.args };
}

export function violate(
  world: World,
  { name: invariant }: Invariant,
  event: number,
  time: Nanoseconds,
  args: NoteArgs,
  { allowed, missing }: Circumstances = {},
): void {
  const before = allowed ? world.losses : world.violations;
  const kept = before.filter((violation) => violation.invariant === invariant).length;
  if (kept >= (allowed ? LOSSES_MAX : VIOLATIONS_MAX)) return;
  const after = [...before, { invariant, event, time, args, ...(missing && { missing }) }];
  if (allowed) world.losses = after;
  else world.violations = after;
}
