/** The weak spots of two designs, failure by failure. */
import type { Spot, WeakSpots } from '../../../core/contract/weak-spots.ts';
import { severityOf, sortOut } from './ranking.ts';
import { isSameFailure } from './rows.ts';
import { harmOf, isWorse, lostShareOf } from './shares.ts';

export const changeKinds = ['new', 'worse', 'fixed', 'better', 'unchanged', 'accepted', 'not compared'] as const;

/** A side is null if its design has no such failure, or is not ranked. */
export type Change = {
  readonly change: (typeof changeKinds)[number];
  readonly a: Spot | null;
  readonly b: Spot | null;
};

/** Outside a system, another node may be the leader, or represent the equivalent ones. */
function isCounterpart(a: Spot, b: Spot): boolean {
  if (a.parts.length > 0 || a.fault !== b.fault || a.kind !== b.kind) return isSameFailure(a, b);
  return a.kind === 'leader' || a.target === b.target || (a.id === b.id && a.alike.length + b.alike.length > 0);
}

/** A part is as weak as its weakest instance. */
function findCounterpart({ spots }: WeakSpots, failure: Spot): Spot | null {
  const { harmful, accepted, untested, harmless } = sortOut(spots.filter((spot) => isCounterpart(spot, failure)));
  return harmful[0] ?? accepted[0] ?? untested[0] ?? harmless[0] ?? null;
}

/** What a good fix leaves: with a timeout, a hang still adds delay. */
const onlyDelays = (spot: Spot): boolean =>
  severityOf(spot) === 1 && spot.failedShare + spot.outageMs + spot.missed.length === 0;

/** What a design's trial says of a failure. */
type Outcome = 'unknown' | 'none' | 'accepted' | 'harmful';

function outcomeOf(spot: Spot): Outcome {
  if (severityOf(spot) > 0) return spot.accepted ? 'accepted' : 'harmful';
  return spot.tested ? 'none' : 'unknown';
}

/** By the outcome in the second design, and then in the first. Null: the harms are compared. */
const CHANGES: { readonly [after in Outcome]: { readonly [before in Outcome]: Change['change'] | null } } = {
  unknown: { unknown: 'not compared', none: 'not compared', accepted: 'not compared', harmful: 'not compared' },
  none: { unknown: 'fixed', none: 'fixed', accepted: 'fixed', harmful: 'fixed' },
  accepted: { unknown: 'accepted', none: 'accepted', accepted: 'accepted', harmful: 'accepted' },
  harmful: { unknown: 'not compared', none: 'new', accepted: null, harmful: null },
};

/** The first measure that differs decides. */
function compareHarms(a: Spot, b: Spot): Change['change'] {
  if (a.failedShare > 0 && onlyDelays(b)) return 'fixed';
  const measures: ((spot: Spot) => number)[] = [
    ({ violation }) => Number(violation !== null),
    ({ loss }) => Number(loss !== null),
    harmOf,
    (spot) => Number(lostShareOf(spot) > 0),
    ({ addedDelayMs }) => (a.failedShare + b.failedShare > 0 ? 0 : addedDelayMs / 1000),
  ];
  const measure = measures.find((of) => isWorse(of(a), of(b)) || isWorse(of(b), of(a)));
  if (!measure) return 'unchanged';
  return measure(b) > measure(a) ? 'worse' : 'better';
}

/** @param first the first design's result. With an outage of its own, it has tried no failure */
function findChange(a: Spot | null, b: Spot | null, first: WeakSpots): Change['change'] {
  const before = a ? outcomeOf(a) : first.baseline.outage ? 'unknown' : 'none';
  return CHANGES[b ? outcomeOf(b) : 'unknown'][before] ?? compareHarms(a!, b!);
}

/** Each failure that harms either design, in the order of `changeKinds`. */
export function listChanges(before: WeakSpots, after: WeakSpots): Change[] {
  const harmful = [...after.spots, ...before.spots].filter((spot) => severityOf(spot) > 0);
  const distinct = harmful.filter((spot) => harmful.find((other) => isCounterpart(other, spot)) === spot);
  const changes = distinct.map((failure) => {
    const [a, b] = [findCounterpart(before, failure), findCounterpart(after, failure)];
    return { change: findChange(a, b, before), a, b };
  });
  return changeKinds.flatMap((kind) => changes.filter(({ change }) => change === kind));
}
