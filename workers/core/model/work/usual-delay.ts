/** When a unit of work is overdue: the limit follows the delays that a group has while it is well. */
import type { Nanoseconds } from '../time.ts';

/** The delay that a scenario implies for a group, before anything is measured. */
export type Allowance = {
  /** The time that a unit needs if it waits nowhere, by the scenario's times of work and latencies. */
  readonly needs: Nanoseconds;
  /** Whether the scenario states a time of work. Otherwise `needs` is only a round trip. */
  readonly isKnown?: boolean;
  /** The further time that the first units may wait for elections, connections and subscriptions. */
  readonly startup: Nanoseconds;
  /** The scenario's own limit, which replaces the rule. */
  readonly stated: Nanoseconds | null;
};

/** The extreme delays of the current block of units, and the longest of the block before it. */
export type UsualDelay = {
  readonly fastest: Nanoseconds;
  readonly slowest: Nanoseconds;
  readonly slowestBefore: Nanoseconds;
  /** The size of the current block, and the number of units that it still takes. */
  readonly block: number;
  readonly left: number;
  /** When the first unit was done. */
  readonly firstAt: Nanoseconds;
};

/** An exponential delay exceeds four times the longest of 64 others once in a million times. */
const TIMES_SLOWEST = 4;
const TIMES_NEEDED = 10;
/** At 85% load a single server keeps one request in three million for longer than this many times of work. */
const TIMES_NEEDED_MAX = 100;
/** Blocks begin small, so that a slow start is soon forgotten. */
const BLOCK_MIN = 8;
const BLOCK_MAX = 64;
/** Where a scenario states no time of work, the time for the start is allowed until this many units are served. */
const STARTING_UNITS = 20;
/** At 85% load, a server sees this many arrivals during one unit's work a few times in a million. */
const SILENT_OFFERS = 16;
const SILENT_OFFERS_AFTER_FAULT = 5;
const SILENT_TIMES_NEEDED = 4;
/** An exchange such as three-phase commit takes three round trips, and some work. */
const FIRST_TIMES_NEEDED = 4;

/** What a group's limit depends on. `offersUnserved`: the instants of offers since a unit was last served. */
type Service = {
  readonly allowance: Allowance;
  readonly usual: UsualDelay | null;
  readonly served: number;
  readonly servedAt: Nanoseconds | null;
  readonly offersUnserved: number;
};

/**
 * The wait after which a group's unit is overdue.
 * @param faultAt the time of the last intervention; 0 if there was none
 */
export function overdueLimit(service: Service, now: Nanoseconds, faultAt: Nanoseconds): Nanoseconds {
  const { allowance, usual, served } = service;
  if (allowance.stated !== null) return allowance.stated;
  const hasFault = usual !== null && faultAt > usual.firstAt;
  const isStarting = served < (allowance.isKnown ? 1 : STARTING_UNITS) && !hasFault;
  const limit = limitByDelays(service, isStarting);
  return isStarting ? limit : Math.min(limit, limitBySilence(service, now, faultAt));
}

/** A shorter limit for a group whose units keep arriving while none is served; shorter still after a fault. */
function limitBySilence(service: Service, now: Nanoseconds, faultAt: Nanoseconds): Nanoseconds {
  const { allowance, usual, servedAt, offersUnserved } = service;
  if (servedAt === null) return Infinity;
  const slowest = slowestUsual(allowance, usual);
  const isAfterFault = faultAt > 0 && faultAt + slowest >= servedAt;
  if (offersUnserved < (isAfterFault ? SILENT_OFFERS_AFTER_FAULT : SILENT_OFFERS)) return Infinity;
  const limit = Math.max(SILENT_TIMES_NEEDED * allowance.needs, isAfterFault ? slowest : 2 * slowest);
  return now - servedAt > limit ? limit : Infinity;
}

function limitByDelays({ allowance, usual }: Service, isStarting: boolean): Nanoseconds {
  const needed = TIMES_NEEDED * allowance.needs + (isStarting ? allowance.startup : 0);
  if (!usual) return needed;
  const learned = TIMES_SLOWEST * Math.max(usual.slowest, usual.slowestBefore);
  return Math.max(needed, Math.min(learned, TIMES_NEEDED_MAX * Math.max(allowance.needs, usual.fastest)));
}

/** The longest that a unit takes while its group is well. The first unit may take several round trips. */
export function slowestUsual({ needs }: Allowance, usual: UsualDelay | null): Nanoseconds {
  return usual ? Math.max(needs, usual.slowest, usual.slowestBefore) : FIRST_TIMES_NEEDED * needs;
}

/** Learns the delay of a unit that was offered at `since`, and is done at `now`. */
export function withUsualDelay(usual: UsualDelay | null, since: Nanoseconds, now: Nanoseconds): UsualDelay {
  const delay = now - since;
  if (!usual) {
    return { fastest: delay, slowest: 0, slowestBefore: delay, block: BLOCK_MIN, left: BLOCK_MIN, firstAt: now };
  }
  const { slowestBefore, block, left, firstAt } = usual;
  const fastest = Math.min(usual.fastest, delay);
  // A unit that waited for the system to start belongs to the block that is forgotten first.
  if (since < firstAt) return { ...usual, fastest, slowestBefore: Math.max(slowestBefore, delay) };
  const slowest = Math.max(usual.slowest, delay);
  if (left > 1) return { fastest, slowest, slowestBefore, block, left: left - 1, firstAt };
  const next = Math.min(BLOCK_MAX, 2 * block);
  return { fastest, slowest: 0, slowestBefore: slowest, block: next, left: next, firstAt };
}
