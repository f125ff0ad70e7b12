/**
 * Checks liveness as TigerBeetle's simulator and dslabs do: once all faults are repaired, a property must become true
 * within a stated time, and stay true. A verdict never depends on later interventions, so it stays valid in every
 * branch that forks after it.
 */
import type { Invariant, Undecided } from '../model/invariant.ts';
import type { Scenario } from '../model/scenario.ts';
import { SECOND, type Nanoseconds } from '../model/time.ts';
import { isAnyAwaitingRelease } from './packet-interventions.ts';
import type { World } from './world.ts';

/** The minimum deadline for a liveness property that states no deadline of its own. */
const WITHIN_MIN = 5 * SECOND;
/**
 * In a run that never becomes quiescent, a liveness property is fulfilled once it has stayed true for this long without
 * a fault, or for a quarter of the horizon if that is less.
 */
const STAYS = 2 * SECOND;

/** Whether every node runs, every link carries packets, and no packet is held. */
export function isRepaired(world: World): boolean {
  const isGone = (node: number): boolean => world.nodes[node]!.removed;
  return (
    world.pausedNodes === 0 &&
    world.nodes.every(({ up, removed }) => up || removed) &&
    world.links.every(
      ({ removed, ends, cut, spec }) =>
        removed ||
        ends.some(isGone) ||
        (cut[0] === null && cut[1] === null && spec.directions.every(({ loss }) => loss < 1)),
    ) &&
    !isAnyAwaitingRelease(world)
  );
}

/** A liveness property of a run. */
export class Liveness {
  readonly invariant: Invariant;
  readonly within: Nanoseconds;
  readonly #stays: Nanoseconds;
  /** The index in `World.folds` at which the time since this property became true is stored. */
  readonly #fold: number;

  constructor(invariant: Invariant, fold: number, { horizon }: Scenario) {
    this.invariant = invariant;
    this.within = invariant.within ?? Math.max(WITHIN_MIN, horizon);
    this.#stays = Math.min(STAYS, horizon / 4);
    this.#fold = fold;
  }

  /** The time since which the property has been true; null while it is false. */
  since(world: World): Nanoseconds | null {
    return world.folds[this.#fold] as Nanoseconds | null;
  }

  #isViolated({ violations, lastDisturbance }: World): boolean {
    return violations.some(({ invariant, time }) => invariant === this.invariant.name && time > lastDisturbance);
  }

  /**
   * The time at which the property counts as violated, given that no event occurs before `nextTime`; null if it is not
   * violated by then. If no event is left at all, the violation is reported without waiting for the deadline.
   */
  violatedAt(world: World, nextTime: Nanoseconds): Nanoseconds | null {
    if (this.since(world) !== null || world.requests > 0) return null;
    const deadline = world.lastDisturbance + this.within;
    const due = nextTime === Infinity ? Math.min(deadline, world.lastForeground + world.settling) : deadline;
    const time = Math.max(world.time, world.lastDisturbance + 1, due);
    return nextTime > time && !this.#isViolated(world) && isRepaired(world) ? time : null;
  }

  /**
   * Why the property has no verdict yet; null if it has one.
   * @param time the time up to which the simulation state is known not to change
   */
  undecided(world: World, time: Nanoseconds): Undecided['why'] | null {
    const since = this.since(world);
    if (this.#isViolated(world)) return null;
    if (since === null) return isRepaired(world) ? 'early' : 'unrepaired';
    return world.settledAt !== null || time >= Math.max(since, world.lastDisturbance) + this.#stays ? null : 'early';
  }

  /**
   * The time by which the property will have a verdict, if all faults are repaired and no further intervention or
   * request comes.
   */
  decidedBy(world: World): Nanoseconds {
    return world.lastDisturbance + this.within + this.#stays;
  }
}
