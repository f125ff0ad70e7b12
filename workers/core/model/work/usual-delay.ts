/** Decides when a request or message is overdue. The limit adapts to the delays that its group has while healthy. */
import type { Nanoseconds } from '../time.ts';

/** The delays to expect for a group of clients or consumers, derived from the scenario before anything is measured. */
export type Allowance = {
  /** How long a request or message takes without any queueing, from the scenario's service times and latencies. */
  readonly needs: Nanoseconds;
  /** Whether the scenario states a service time. If not, `needs` is only a network round trip. */
  readonly isKnown?: boolean;
  /** The extra time that the first requests or messages may wait for elections, connections and subscriptions. */
  readonly startup: Nanoseconds;
  /**
   * The time after which a request counts as overdue, if the scenario sets it explicitly. It replaces the adaptive
   * limit.
   */
  readonly stated: Nanoseconds | null;
};

/**
 * The baseline latency of a group of clients or consumers, which decides when a request is overdue. Delays are sampled
 * in blocks of consecutive requests. `fastest` is the shortest delay overall; `slowest` and `slowestBefore` are the
 * longest in the current and in the previous block.
 */
export type UsualDelay = {
  readonly fastest: Nanoseconds;
  readonly slowest: Nanoseconds;
  readonly slowestBefore: Nanoseconds;
  /**
   * Delays are sampled in blocks. `block` is the current block's size, and `left` the number of samples it still lacks.
   */
  readonly block: number;
  readonly left: number;
  /** When the group's first request or message completed. */
  readonly firstAt: Nanoseconds;
};

/**
 * A request is overdue after this multiple of the longest recent delay. False alarms are rare: with exponentially
 * distributed delays, only one in a million exceeds four times the maximum of 64 earlier samples.
 */
const TIMES_SLOWEST = 4;
const TIMES_NEEDED = 10;
/**
 * A request is overdue at the latest after this multiple of the service time, however slow recent requests were. At 85%
 * load, a single server takes longer than this for one request in three million.
 */
const TIMES_NEEDED_MAX = 100;
/**
 * Normal delays are learnt from consecutive blocks of samples, and only the last two blocks are remembered. The first
 * blocks are small, so that a slow start is soon forgotten.
 */
const BLOCK_MIN = 8;
const BLOCK_MAX = 64;
/**
 * The number of requests that must be served before the start-up grace period ends, if the scenario states no service
 * time. During that period, requests may wait longer before they count as overdue.
 */
const STARTING_UNITS = 20;
/**
 * This many arrivals without any completion suggest an outage. On a healthy server at 85% load, the probability of so
 * many arrivals during one request's service is only a few in a million.
 */
const SILENT_OFFERS = 16;
const SILENT_OFFERS_AFTER_FAULT = 5;
const SILENT_TIMES_NEEDED = 4;
/**
 * Until a delay has been measured, delays up to this multiple of the minimum delay count as normal. The margin is
 * needed because the minimum may be one round trip, while three-phase commit, for example, takes more than three.
 */
const FIRST_TIMES_NEEDED = 4;

/**
 * The inputs for computing how long a group's requests may wait before they are overdue. `offersUnserved` counts the
 * arrivals since a request was last served; simultaneous arrivals count once.
 */
type Service = {
  readonly allowance: Allowance;
  readonly usual: UsualDelay | null;
  readonly served: number;
  readonly servedAt: Nanoseconds | null;
  readonly offersUnserved: number;
};

/**
 * How long a request or message of this group may wait before it is overdue.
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

/**
 * A shorter threshold for counting a request as overdue, which applies while requests keep arriving and none is served.
 * The threshold is shorter still right after a fault. Returns Infinity if there is no such stall.
 */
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

/** The longest delay that is normal for a healthy group. Before any is measured, several round trips are allowed. */
export function slowestUsual({ needs }: Allowance, usual: UsualDelay | null): Nanoseconds {
  return usual ? Math.max(needs, usual.slowest, usual.slowestBefore) : FIRST_TIMES_NEEDED * needs;
}

/** Updates a group's normal delays with a request that started at `since` and completed at `now`. */
export function withUsualDelay(usual: UsualDelay | null, since: Nanoseconds, now: Nanoseconds): UsualDelay {
  const delay = now - since;
  if (!usual) {
    return { fastest: delay, slowest: 0, slowestBefore: delay, block: BLOCK_MIN, left: BLOCK_MIN, firstAt: now };
  }
  const { slowestBefore, block, left, firstAt } = usual;
  const fastest = Math.min(usual.fastest, delay);
  // This request began before any request had completed, so its delay may include the system's start-up. Record the
  // delay with the previous block of samples, which is forgotten first.
  if (since < firstAt) return { ...usual, fastest, slowestBefore: Math.max(slowestBefore, delay) };
  const slowest = Math.max(usual.slowest, delay);
  if (left > 1) return { fastest, slowest, slowestBefore, block, left: left - 1, firstAt };
  const next = Math.min(BLOCK_MAX, 2 * block);
  return { fastest, slowest: 0, slowestBefore: slowest, block: next, left: next, firstAt };
}
