/** Ranks weak spots, and rates their severity. */
import type { Spot, WeakSpots } from '../../../core/contract/weak-spots.ts';
import { isLoss, lostShareOf } from './shares.ts';

/** 0: no effect. 1: delay, a few failures, a missed expectation. 2: many failures, or an outage of some. 3: most fail. */
export type Severity = 0 | 1 | 2 | 3;

/** The order of the findings: a broken check, work that is lost for good, an outage that lasts, and then the rest. */
export function gravityOf({ violation, loss, findings, recoversAfterMs, writesUnpublished }: Spot): number {
  if (violation !== null) return 3;
  if (loss !== null || findings.some(isLoss) || writesUnpublished) return 2;
  return recoversAfterMs === null ? 1 : 0;
}

/** The higher failed share: of the whole failure, or of its beginning. A long trial would dilute a short outage. */
const peakShareOf = ({ failedShare, earlyShare = 0 }: Spot): number => Math.max(failedShare, earlyShare);

/** The share of the work that is lost if any is, or else the peak share that fails. */
export const extentOf = (spot: Spot): number => (spot.findings.some(isLoss) ? lostShareOf(spot) : peakShareOf(spot));

export function severityOf(spot: Spot): Severity {
  const { failedShare, addedDelayMs, recoversAfterMs, outageMs, violation, findings, growingQueue } = spot;
  if (peakShareOf(spot) > 0.5 || recoversAfterMs === null || violation !== null) return 3;
  if (peakShareOf(spot) >= 0.1 || gravityOf(spot) > 0 || growingQueue !== null || spot.writesRepeated) return 2;
  return failedShare + addedDelayMs + outageMs > 0 || findings.some(({ size }) => size > 0) || spot.breaksExpectation
    ? 1
    : 0;
}

/** The spots that do harm, accepted or not, those of which nothing can be said, and the others. */
export function sortOut(spots: readonly Spot[]) {
  const quiet = spots.filter((spot) => severityOf(spot) === 0);
  return {
    harmful: spots.filter((spot) => severityOf(spot) > 0 && !spot.accepted),
    accepted: spots.filter((spot) => severityOf(spot) > 0 && spot.accepted),
    untested: quiet.filter(({ tested }) => !tested),
    harmless: quiet.filter(({ tested }) => tested),
  };
}

function compareSpots(a: Spot, b: Spot): number {
  return (
    gravityOf(b) - gravityOf(a) ||
    extentOf(b) - extentOf(a) ||
    b.failedShare - a.failedShare ||
    severityOf(b) - severityOf(a) ||
    b.addedDelayMs - a.addedDelayMs ||
    b.outageMs - a.outageMs ||
    (a.id < b.id ? -1 : a.id > b.id ? 1 : a.seed - b.seed)
  );
}

/** The worst first. Of a failure that was tried with several seeds, the worst run stays. */
export function rankSpots(spots: readonly Spot[]): Spot[] {
  const worst = new Map<string, Spot>();
  const byGravity = (a: Spot, b: Spot): number => b.missed.length - a.missed.length || compareSpots(a, b);
  for (const spot of spots.toSorted(byGravity)) if (!worst.has(spot.id)) worst.set(spot.id, spot);
  return [...worst.values()].sort(compareSpots);
}

/** The extent by which spots are ranked. A cut link and errors have fewer fixes, so they lose a near tie. */
const standingOf = (spot: Spot): number => extentOf(spot) * (['cut', 'errors'].includes(spot.fault) ? 0.9 : 1);

/** The harmful spots that are not accepted. */
export function listWorstFirst(ranked: readonly Spot[]): Spot[] {
  return sortOut(ranked).harmful.sort((a, b) => gravityOf(b) - gravityOf(a) || standingOf(b) - standingOf(a));
}

/** The spot that represents several. */
export const findWorst = (ranked: readonly Spot[]): Spot | undefined => listWorstFirst(ranked)[0];

/** The worst failure of any of these nodes or links, or of their equivalents. */
export function findWorstAt(ranked: readonly Spot[], kind: 'node' | 'link', ids: readonly string[]): Spot | undefined {
  const isOfKind = (spot: Spot): boolean => (spot.kind === 'leader' ? 'node' : spot.kind) === kind;
  const here = ranked.filter((spot) => isOfKind(spot) && [spot.target, ...spot.alike].some((id) => ids.includes(id)));
  return findWorst(here) ?? here[0];
}

export function failsCheck({ missed, violation, accepted }: Spot): boolean {
  return !accepted && (missed.length > 0 || violation !== null);
}

/** Whether the design fails its check: it has an outage by itself, or a failure breaks an expectation or an invariant. */
export function isBroken({ baseline, spots }: WeakSpots): boolean {
  return baseline.outage !== null || baseline.missed.length > 0 || spots.some(failsCheck);
}
