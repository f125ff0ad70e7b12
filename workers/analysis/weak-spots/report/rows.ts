/** The list of weak spots has a row for each kind of weakness, and one for each part with the links that lead to it. */
import type { FollowQuery } from '../../../core/contract/follow.ts';
import type { Failure, Spot, WeakSpotMethod, WeakSpotPlan } from '../../../core/contract/weak-spots.ts';
import { isSameSequence } from '../../../core/util/counts.ts';
import { findWorst, gravityOf, peakShareOf, severityOf, sortOut, standingOf } from './ranking.ts';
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

/** The kinds of weakness in which the design's own reaction does the harm. A reason with several is of the first. */
export const OWN_DOING = [
  'probes',
  'poll',
  'alarm',
  'connections',
  'cache',
  'retries',
  'crowded',
  'optional',
  'blocked',
  'update',
] as const;

const kindOf = ({ cause, writesRepeated }: Spot) => cause?.kind ?? (writesRepeated ? 'repeated' : undefined);

const isSelfInflicted = (spot: Spot): boolean => OWN_DOING.some((kind) => kind === kindOf(spot));

/** Whether anybody expects the harm: clients need the part that they call, and a broken consumer handles nothing. */
const isObvious = ({ cause }: Spot): boolean =>
  (cause?.kind === 'alone' && cause.path.length === 2) || (cause?.kind === 'dropped' && cause.path.length === 1);

/** The kinds of weakness in which a safeguard fails at its job. */
export const FAILED_GUARD = ['unchecked', 'slow-check', 'step-down', 'failover', 'capacity', 'repeated'] as const;
/** The kinds in which one instance of several takes only its own share of the work with it. */
const CONTAINED = ['takeover', 'errors', 'deploy', 'slow'];
/** The kinds that count anew at each part. Any other, such as a retry storm, is one weakness whatever sets it off. */
const OF_PART = ['blocked', 'optional', 'alone', 'failover', 'unchecked', undefined];

const isAmong = (kinds: readonly (string | undefined)[], spot: Spot): boolean => kinds.includes(kindOf(spot));

const isContainedOrAlone = (spot: Spot): boolean => isAmong([...CONTAINED, 'alone'], spot);

const isSerious = (spot: Spot): boolean => severityOf(spot) > 1 || spot.findings.some((each) => costOf(each) >= 0.1);

const atPartOf = (spot: Spot, some: readonly Spot[]) => some.filter((other) => rowOf(other) === rowOf(spot));

/** Orders weaknesses that are equally grave, from 0 to 5: the higher, the earlier in the list. */
function weightOf(spot: Spot, harmful: readonly Spot[]): number {
  if (!isSerious(spot)) return 0;
  if (isSelfInflicted(spot)) return 5;
  const isSevere = severityOf(spot) === 3 || (spot.growingQueue !== null && spot.failedShare > 0);
  if (isSevere && !isAmong(CONTAINED, spot) && !atPartOf(spot, harmful).some(isObvious)) return 4;
  // A check that never notices is worse than a safeguard that is late.
  if (kindOf(spot) === 'unchecked') return 3;
  return isAmong(FAILED_GUARD, spot) ? 2 : 1;
}

/** The harm beyond the work that cannot do without the failed part. */
function excessOf(spot: Spot, harmful: readonly Spot[]): number {
  const plainCrash =
    isSelfInflicted(spot) &&
    atPartOf(spot, harmful).find((other) => other.fault === 'crash' && !isSelfInflicted(other));
  const isExpected = isObvious(spot) || (isContainedOrAlone(spot) && atPartOf(spot, harmful).some(isObvious));
  return isExpected ? 0 : standingOf(spot) - (plainCrash ? peakShareOf(plainCrash) : 0);
}

/** Whether a spot tells little after an earlier row. */
function isRedundantAfter(spot: Spot, earlier: Spot): boolean {
  const isSameKind = kindOf(spot) === kindOf(earlier);
  if (rowOf(spot) !== rowOf(earlier)) return isSameKind && !isAmong(OF_PART, spot);
  return isSameKind || isContainedOrAlone(spot) || (isSelfInflicted(earlier) && isAmong(['blocked', 'repeated'], spot));
}

/** The harmful spots that are not accepted: each part's worst failure, and its other weaknesses. */
export function listRows(ranked: readonly Spot[]): Row[] {
  const { harmful } = sortOut(ranked);
  const ofKind = (spot: Spot, some: readonly Spot[]) => some.filter((other) => kindOf(other) === kindOf(spot));
  const worstOfParts = harmful.filter((spot) => spot === findWorst(atPartOf(spot, harmful)));
  const rivalsOf = (spot: Spot) => ofKind(spot, isContainedOrAlone(spot) ? harmful : atPartOf(spot, harmful));
  const examples = harmful.filter((spot) => kindOf(spot) && isSerious(spot) && spot === findWorst(rivalsOf(spot)));
  const ranks = [gravityOf, weightOf, (spot: Spot) => (spot.cause ? excessOf(spot, harmful) : 0)];
  const sorted = [...new Set([findWorst(worstOfParts) ?? [], worstOfParts, examples].flat())].sort((a, b) =>
    ranks.reduce((order, rankOf) => order || rankOf(b, harmful) - rankOf(a, harmful), 0),
  );
  const distinct: Spot[] = [];
  for (const spot of sorted.filter(isSerious)) {
    const isThirdOfKind = isSelfInflicted(spot) && ofKind(spot, distinct).length > 1;
    if (!isThirdOfKind && !distinct.some((earlier) => isRedundantAfter(spot, earlier))) distinct.push(spot);
  }
  // A further trigger of a weakness still matters more than a contained failure.
  const major = sorted.filter(
    (spot) => gravityOf(spot) > 0 || (isSerious(spot) && isAmong([...OWN_DOING, ...FAILED_GUARD], spot)),
  );
  const leading = distinct.filter((spot) => major.includes(spot) || weightOf(spot, harmful) > 1);
  // A cut link to a part that has no other instance shows the same need as the failure of that part.
  const standInFor = (spot: Spot): Spot => {
    const [worst = spot] = atPartOf(spot, worstOfParts);
    return spot.kind === 'link' && !isSelfInflicted(spot) && kindOf(worst) === 'alone' ? worst : spot;
  };
  const heads = new Set([leading, major, distinct, sorted].flat().map(standInFor));
  const rest = harmful.filter((spot) => !heads.has(spot));
  return [...heads].map((worst) =>
    worstOfParts.includes(worst)
      ? { id: rowOf(worst), worst, others: atPartOf(worst, rest) }
      : { id: worst.id, worst, others: [] },
  );
}

/** Whether fixes are sought for a spot. They are judged by bad work, so a failure that only adds delay has none. */
export function isFixable(spot: Spot): boolean {
  const { writesRepeated = 0, recoversAfterMs, loss, accepted, parts, cause } = spot;
  const isBad = shareOf(spot) + writesRepeated > 0 || recoversAfterMs === null || loss !== null;
  return !accepted && isBad && (parts.length > 0 || cause !== null);
}

/** The query for a unit that shows a spot's harm: one that has failed at its cause, or else a typical harmed one. */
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
