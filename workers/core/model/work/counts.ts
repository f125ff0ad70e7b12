/** The five counts of work. For a group and a period, each unit is in exactly one of them. */

/**
 * `onTime` and `late` are done, within their deadline and beyond it. `overdue` and `pending` still wait, beyond their
 * deadline and within it. In a growing queue a unit is overdue before its deadline.
 */
export const unitOutcomes = ['onTime', 'late', 'failed', 'overdue', 'pending'] as const;
export type UnitOutcome = (typeof unitOutcomes)[number];
export type OutcomeCounts = { readonly [outcome in UnitOutcome]: number };

/** How units have ended, or that they have not. */
export type UnitState = { readonly how: 'done' | 'failed' | 'waiting'; readonly isLate: boolean };

/** The count to which a unit belongs. One that fails after its deadline has only failed. */
export function outcomeOf({ how, isLate }: UnitState): UnitOutcome {
  if (how === 'failed') return how;
  if (how === 'done') return isLate ? 'late' : 'onTime';
  return isLate ? 'overdue' : 'pending';
}

/** The five counts of some totals, such as a headline's or a recorded group's, whose `done` includes the late units. */
export function countOutcomes(totals: Omit<OutcomeCounts, 'onTime'> & { readonly done: number }): OutcomeCounts {
  const { done, late, failed, overdue, pending } = totals;
  return { onTime: done - late, late, failed, overdue, pending };
}

/** The units that have missed their deadline without failing. */
export const countDelayed = ({ late, overdue }: Pick<OutcomeCounts, 'late' | 'overdue'>): number => late + overdue;

export function countBad(counts: Pick<OutcomeCounts, 'failed' | 'late' | 'overdue'>): number {
  return counts.failed + countDelayed(counts);
}
