/** The list of weak spots has a row for each part with the links that lead to it, and one for each kind of reason. */
import type { FollowQuery } from '../../../core/contract/follow.ts';
import type { Failure, Spot, WeakSpotMethod, WeakSpotPlan } from '../../../core/contract/weak-spots.ts';
import { isSameSequence } from '../../../core/util/counts.ts';
import { grouped } from '../../../core/util/list.ts';
import { listWorstFirst, severityOf } from './ranking.ts';
import { costOf, shareOf } from './shares.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

export type Row = { readonly id: string; readonly worst: Spot; readonly others: readonly Spot[] };

/** Outside a system, each node and each link has a row. */
export function rowOf({ parts, kind, target }: Failure): string {
  return parts.at(-1) ?? `${kind} ${target}`;
}

/** Whether two designs suffer the same fault at the same part or between the same parts, however many instances those have. */
export function isSameFailure(a: Failure, b: Failure): boolean {
  return a.fault === b.fault && (a.parts.length > 0 ? isSameSequence(a.parts, b.parts) : rowOf(a) === rowOf(b));
}

const isSerious = (spot: Spot): boolean => severityOf(spot) > 1 || spot.findings.some((each) => costOf(each) >= 0.1);

/**
 * The harmful spots that are not accepted, the worst first. Each part's worst failure has a row, and so has the worst
 * serious failure with a kind of reason that no such row shows.
 */
export function listRows(ranked: readonly Spot[]): Row[] {
  const harmful = listWorstFirst(ranked);
  const byPart = grouped(harmful, rowOf);
  const worstOfParts = [...byPart.values()].map(([worst]) => worst!);
  const byKind = grouped([...worstOfParts, ...harmful.filter(isSerious)], ({ cause }) => cause?.kind);
  const examples = [...byKind].flatMap(([kind, [first]]) => (kind === undefined ? [] : first!));
  const heads = harmful.filter((spot) => worstOfParts.includes(spot) || examples.includes(spot));
  return heads.map((worst) =>
    worstOfParts.includes(worst)
      ? { id: rowOf(worst), worst, others: byPart.get(rowOf(worst))!.filter((spot) => !heads.includes(spot)) }
      : { id: worst.id, worst, others: [] },
  );
}

/** Whether fixes are sought for a spot. They are judged by bad work, so a failure that only adds delay has none. */
export function isFixable(spot: Spot): boolean {
  const { writesRepeated = 0, writesUnpublished = 0, recoversAfterMs, loss, accepted, parts, cause } = spot;
  const isBad = shareOf(spot) + writesRepeated + writesUnpublished > 0 || recoversAfterMs === null || loss !== null;
  return !accepted && !spot.isPreliminary && isBad && parts.length + (cause?.path.length ?? 0) > 0;
}

/** The query for a unit that shows a spot's harm: one that has failed where most have, or else a typical harmed one. */
export function queryHarmed({ cause, untilMs }: Spot, fromMs: number): FollowQuery {
  if (cause?.failedAt) return { example: 'failed', from: cause.failedAt, to: cause.failedAt };
  return { example: 'harmed', from: fromMs * MILLISECOND, to: untilMs * MILLISECOND };
}

/** The method that gives each failure the longest of its lengths in some plans, so that their results compare. */
export function methodOf({ faults }: WeakSpotMethod, plans: readonly WeakSpotPlan[]): WeakSpotMethod {
  const usual = plans[0]!.terms.baseline.forMs * MILLISECOND;
  const longer = plans.flatMap(({ trials, terms }) =>
    trials.filter(({ duration }) => duration > terms.baseline.forMs * MILLISECOND),
  );
  const lengths = longer.map(({ failure, duration }) => ({ failure, duration }));
  return { faults, duration: usual, ...(lengths.length > 0 && { lengths }) };
}
