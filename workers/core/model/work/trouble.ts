/**
 * Outages, found in the verdicts on a group's units. A unit is good if it is done in time, and bad if it fails or
 * becomes overdue. A run of bad units, with few good ones between them, is a trouble; an outage is a trouble that is
 * more than a stray failure.
 */
import type { Nanoseconds } from '../time.ts';

/** An intervention that was applied. `isRepair`: it restores a link or restarts a node. */
export type Fault = { readonly id: string; readonly time: Nanoseconds; readonly isRepair: boolean };

export type Outage = {
  readonly from: Nanoseconds;
  /** Null while the outage lasts. */
  readonly to: Nanoseconds | null;
  /** The units that failed, and those that did not fail but were overdue for a time, or still are. */
  readonly failed: number;
  readonly late: number;
  /** The intervention before the outage, if any. */
  readonly cause: Fault | null;
};

export type Trouble = Omit<Outage, 'to'> & {
  readonly isOutage: boolean;
  /** The numbers of bad units, of good units between bad ones, and of good units after the last bad one. */
  readonly bad: number;
  readonly good: number;
  readonly goodInARow: number;
  /** The units that were done, in time or late, since the last failure; null before any failure. */
  readonly doneSinceFailure: number | null;
  /** The bad units since anything was done, and when the first of them was offered. */
  readonly unanswered: number;
  readonly unansweredSince: Nanoseconds;
  /** The longest pause between two units that were done late; null before the first. */
  readonly latePause: Nanoseconds | null;
  /** When a late unit was last done, before the trouble was over. */
  readonly lateDoneAt: Nanoseconds | null;
  /** The units of this trouble that are overdue now. */
  readonly waiting: number;
  /** When the newest bad unit was offered, and when the last one ended. */
  readonly badSince: Nanoseconds;
  readonly badUntil: Nanoseconds;
  /** When the first good unit after all bad ones was offered, and when it was done. */
  readonly recovery: { readonly since: Nanoseconds; readonly at: Nanoseconds } | null;
  /** When the unit was offered that made the run of good ones long enough for a recovery. */
  readonly provedSince: Nanoseconds | null;
};

export type TroubleDraft = { -readonly [Field in keyof Trouble]: Trouble[Field] };

/** The bad units that make an outage if no fault explains them, and the good units in a row that end a total outage. */
export const EVIDENCE = 3;
/** After this many good units in a row, a bad one begins a new trouble. */
export const GOOD_TO_FORGET = 50;
/** A run of ten times the usual length comes by chance once in 22,000 times. */
const TIMES_USUAL_RUN = 10;

/**
 * The first fault while a unit was at work, from `since` to `until`, or else the last intervention before that.
 * Of a fault and a repair at one instant, the fault is the cause.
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
    provedSince: null,
  };
}

export function countBad(trouble: TroubleDraft, since: Nanoseconds, units: number): void {
  if (trouble.unanswered === 0) trouble.unansweredSince = Math.max(since, trouble.from);
  if (trouble.recovery && since >= trouble.recovery.since) trouble.recovery = null;
  // A unit from before the recovery is only judged late: the good units since then still count.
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
  trouble.unanswered = 0;
  if (trouble.doneSinceFailure !== null) trouble.doneSinceFailure++;
  if (!isInTime || since < trouble.badSince) return;
  trouble.goodInARow++;
  trouble.recovery ??= { since, at: now };
  if (trouble.goodInARow >= goodToRecover(trouble)) trouble.provedSince ??= since;
}

/** The good units in a row that prove a recovery, given this trouble's share of bad ones. */
export function goodToRecover({ good, bad }: Trouble): number {
  return EVIDENCE + Math.ceil((TIMES_USUAL_RUN * good) / bad);
}

/** Whether the run of bad units is too long to be chance, at this trouble's share of good ones. */
export function isUnanswered({ unanswered, good, bad, waiting }: Trouble): boolean {
  return unanswered >= (waiting > 0 ? 1 : EVIDENCE) + (TIMES_USUAL_RUN * good) / bad;
}

export function outageOfTrouble(trouble: Trouble, isOver: boolean): Outage {
  const { from, failed, late, cause, recovery, badUntil, lateDoneAt } = trouble;
  const to = isOver ? Math.max(from, recovery?.at ?? badUntil, lateDoneAt ?? 0) : null;
  return { from, to, failed, late, cause };
}
