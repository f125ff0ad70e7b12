/** Ranks weak spots, and rates their severity. */
import type { Spot } from '../../../core/contract/weak-spots.ts';

/** With fewer units of work, a percentage is mostly noise. */
export const FEW_UNITS = 20;

/** 0: no effect. 1: delay, or a few failures. 2: many failures, or an outage of some. 3: most work fails. */
export type Severity = 0 | 1 | 2 | 3;

export function severityOf(spot: Spot): Severity {
  const { failedShare, addedDelayMs, recoversAfterMs, outageMs, violation, loss } = spot;
  if (failedShare > 0.5 || recoversAfterMs === null || violation !== null) return 3;
  if (failedShare >= 0.1 || loss !== null) return 2;
  return failedShare + addedDelayMs + outageMs > 0 ? 1 : 0;
}

function compareSpots(a: Spot, b: Spot): number {
  return (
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
  const byGravity = (a: Spot, b: Spot): number =>
    b.missed.length - a.missed.length ||
    Number(b.violation !== null) - Number(a.violation !== null) ||
    Number(b.recoversAfterMs === null) - Number(a.recoversAfterMs === null) ||
    compareSpots(a, b);
  for (const spot of spots.toSorted(byGravity)) if (!worst.has(spot.id)) worst.set(spot.id, spot);
  return [...worst.values()].sort(compareSpots);
}

/**
 * The spot that a summary names. An outage that outlasts its cause, or a violated invariant, comes before any share. In
 * a near tie, a node is preferred to one of its links.
 */
export function findWorst(ranked: readonly Spot[]): Spot | undefined {
  const grave = ranked.filter(({ recoversAfterMs, violation }) => recoversAfterMs === null || violation !== null);
  const harmful = grave.length > 0 ? grave : ranked.filter((spot) => severityOf(spot) > 0);
  const [first] = harmful;
  const isAsBad = ({ failedShare }: Spot): boolean => failedShare > 0.9 * first!.failedShare;
  return harmful.find((spot) => spot.kind !== 'link' && isAsBad(spot)) ?? first;
}

/** The most severe failure of any of these nodes or links, or of their equivalents. */
export function findWorstAt(ranked: readonly Spot[], kind: 'node' | 'link', ids: readonly string[]): Spot | undefined {
  const isOfKind = (spot: Spot): boolean => (spot.kind === 'leader' ? 'node' : spot.kind) === kind;
  const here = ranked.filter((spot) => isOfKind(spot) && [spot.target, ...spot.alike].some((id) => ids.includes(id)));
  return here.toSorted((a, b) => severityOf(b) - severityOf(a))[0];
}
