/**
 * Detects outages from the outcomes of a group's units of work (requests or messages). A unit is good if it completes
 * in time, and bad if it fails or becomes overdue. A "trouble" is a streak of bad units with few good ones between
 * them; it counts as an outage if it is more than a stray failure.
 */
import type { Nanoseconds } from '../time.ts';

/** An intervention that was applied. `isRepair`: it restores a link or restarts a node. */
export type Fault = { readonly id: string; readonly time: Nanoseconds; readonly isRepair: boolean };

export type Outage = {
  readonly from: Nanoseconds;
  /** When the outage ended; null while it lasts. */
  readonly to: Nanoseconds | null;
  /**
   * How many requests or messages failed in the outage. `late` counts those that did not fail but were, or still are,
   * overdue.
   */
  readonly failed: number;
  readonly late: number;
  /** The intervention before the outage, if any. */
  readonly cause: Fault | null;
};

/** A request that succeeded in time: when it started (`since`) and completed (`at`). */
export type Answer = { readonly since: Nanoseconds; readonly at: Nanoseconds };

export type Trouble = Omit<Outage, 'to'> & {
  readonly isOutage: boolean;
  /**
   * Counts for this streak of failures: requests that failed or became overdue (`bad`), that succeeded in between
   * (`good`), and that succeeded since the last bad request (`goodInARow`).
   */
  readonly bad: number;
  readonly good: number;
  readonly goodInARow: number;
  /** How many requests have completed, in time or late, since the last failure; null before any failure. */
  readonly doneSinceFailure: number | null;
  /**
   * How many requests have failed or become overdue since the last completion. `unansweredSince` is when the first of
   * them started.
   */
  readonly unanswered: number;
  readonly unansweredSince: Nanoseconds;
  /** The longest gap between two completions of overdue requests; null before the first such completion. */
  readonly latePause: Nanoseconds | null;
  /** When an overdue request last completed, not counting completions after this streak of failures was over. */
  readonly lateDoneAt: Nanoseconds | null;
  /** How many requests in this streak of failures are overdue and still unfinished. */
  readonly waiting: number;
  /**
   * The start time of the newest request that failed or became overdue. `badUntil` is the last time at which a request
   * failed, or completed after being overdue.
   */
  readonly badSince: Nanoseconds;
  readonly badUntil: Nanoseconds;
  /** The first request that was seen to succeed after all the failed or overdue ones. */
  readonly recovery: Answer | null;
  /**
   * When the first request after the newest bad one succeeded, if that was before the bad one was known as such. A
   * request that is lost silently shows only when it is overdue.
   */
  readonly resumedAt: Nanoseconds | null;
  /**
   * Set once enough requests in a row have succeeded to prove a recovery: the start time of the last of those requests.
   * Null until then.
   */
  readonly provedSince: Nanoseconds | null;
};

export type TroubleDraft = { -readonly [Field in keyof Trouble]: Trouble[Field] };

/**
 * The number of failed or overdue requests that counts as an outage even without an injected fault. Also the minimum
 * number of consecutive successes that ends an outage.
 */
export const EVIDENCE = 3;
/**
 * After this many successes in a row, the next failure starts a new streak of failures instead of extending the old
 * one.
 */
export const GOOD_TO_FORGET = 50;
/** The same after a recovery of this many sliding windows, for a group with few requests. */
export const WINDOWS_TO_FORGET = 10;
/**
 * A run of consecutive successes or failures is significant once it is this many times its expected length. The
 * probability of such a run by chance is about 1 in 22,000.
 */
const TIMES_USUAL_RUN = 10;

/**
 * The intervention to blame for a failed request: the first fault while the request was in progress, from `since` to
 * `until`, or else the last intervention before `since`. If a fault and a repair coincide, the fault is blamed.
 */
export function causeOfTrouble(faults: readonly Fault[], since: Nanoseconds, until: Nanoseconds): Fault | null {
  const last = faults.findLast(({ time }) => time < since);
  const earlier = faults.findLast(({ time, isRepair }) => time === last?.time && !isRepair) ?? last;
  return faults.find(({ time, isRepair }) => time >= since && time <= until && !isRepair) ?? earlier ?? null;
}

export function beginTrouble(from: Nanoseconds, cause: Fault | null, isOutage: boolean): TroubleDraft {
  return {
    from,
    cause,
    isOutage,
    failed: 0,
    late: 0,
    bad: 0,
    good: 0,
    goodInARow: 0,
    doneSinceFailure: null,
    unanswered: 0,
    unansweredSince: from,
    latePause: null,
    lateDoneAt: null,
    waiting: 0,
    badSince: 0,
    badUntil: from,
    recovery: null,
    resumedAt: null,
    provedSince: null,
  };
}

/** @param overtakers earlier answers to requests that were newer than an unfinished one */
export function countBad(
  trouble: TroubleDraft,
  since: Nanoseconds,
  units: number,
  overtakers: readonly Answer[],
): void {
  if (since >= trouble.badSince) {
    trouble.resumedAt = overtakers.find((answer) => answer.since > since && answer.at > trouble.from)?.at ?? null;
  }
  if (trouble.unanswered === 0) trouble.unansweredSince = Math.max(since, trouble.from);
  if (trouble.recovery && since >= trouble.recovery.since) trouble.recovery = null;
  // If `recovery` is still set, this request was submitted before the recovery began and has only now failed or become
  // overdue. That is no new problem, so the count of successes in a row is kept.
  if (!trouble.recovery) {
    trouble.good += trouble.goodInARow;
    trouble.goodInARow = 0;
    trouble.provedSince = null;
    trouble.unanswered += units;
  }
  trouble.bad += units;
  trouble.badSince = Math.max(trouble.badSince, since);
  if (trouble.bad >= EVIDENCE) trouble.isOutage = true;
}

export function countDone(trouble: TroubleDraft, since: Nanoseconds, now: Nanoseconds, isInTime: boolean): void {
  // A crash can fail requests in one instant. Such an outage lasts until the next answer, even to an older request.
  if (trouble.unanswered > 0 && trouble.badUntil === trouble.from) trouble.badUntil = now;
  trouble.unanswered = 0;
  if (trouble.doneSinceFailure !== null) trouble.doneSinceFailure++;
  if (!isInTime || since < trouble.badSince) return;
  trouble.goodInARow++;
  trouble.recovery ??= { since, at: now };
  if (trouble.goodInARow >= goodToRecover(trouble)) trouble.provedSince ??= since;
}

/**
 * The number of consecutive successes needed to prove a recovery. If failures were rare during the streak, successes in
 * a row prove less, so more are needed.
 */
export function goodToRecover({ good, bad }: Trouble): number {
  return EVIDENCE + Math.ceil((TIMES_USUAL_RUN * good) / bad);
}

/**
 * Whether the number of consecutive unanswered requests is too high to be chance, given the success rate during this
 * streak of failures.
 */
export function isUnanswered({ unanswered, good, bad, waiting }: Trouble): boolean {
  return unanswered >= (waiting > 0 ? 1 : EVIDENCE) + (TIMES_USUAL_RUN * good) / bad;
}

export function outageOfTrouble(trouble: Trouble, isOver: boolean): Outage {
  const { from, failed, late, cause, recovery, resumedAt, badUntil, lateDoneAt } = trouble;
  const to = isOver ? Math.max(from, resumedAt ?? recovery?.at ?? badUntil, lateDoneAt ?? 0) : null;
  return { from, to, failed, late, cause };
}
