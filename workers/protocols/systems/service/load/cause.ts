/** Finds the cause of failures and delays. A charge is the waiting time and the failures counted against one place. */
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { grouped } from '../../../../core/util/list.ts';
import { FAILURE_WEIGHT, type Charge } from './charges.ts';

/** An instance or link with at least this fraction of its part's charges is named instead of the part. */
const STANDS_OUT = 0.75;

const sum = (charges: readonly Charge[], of: (charge: Charge) => number = weigh): number =>
  charges.reduce((total, each) => total + of(each), 0);
const weigh = ({ time, failed }: Charge): Nanoseconds => time + failed * FAILURE_WEIGHT;

/** Groups the charges by key, the group with the largest sum first. */
function rank(charges: readonly Charge[], keyOf: (charge: Charge) => string): readonly (readonly Charge[])[] {
  return [...grouped(charges, keyOf).values()].sort((a, b) => sum(b) - sum(a));
}

/** `charges`: those of one part, or of the network on the way to it. `standsOut`: one instance or link has most of them. */
type Ranked = {
  readonly place: Charge;
  readonly charges: readonly Charge[];
  readonly standsOut: boolean;
  readonly failed: number;
};

/** Ranks the places where requests were held up, the worst first. Runs and the trials of weak spots both use this. */
export function rankPlaces(all: readonly Charge[]): readonly Ranked[] {
  const unusual = all.filter((charge) => charge.reason !== 'usual' && weigh(charge) > 0);
  return rank(unusual, ({ part, caller }) => `${part} ${caller === null}`).map((charges) => {
    const [largest = []] = rank(charges, ({ node, caller }) => `${node} ${caller}`);
    const standsOut = sum(largest) >= STANDS_OUT * sum(charges);
    const named = standsOut ? largest : charges;
    const [ofReason = []] = rank(named, ({ reason }) => reason);
    const place = ofReason.reduce((worst, each) => (weigh(each) > weigh(worst) ? each : worst));
    return { place, charges, standsOut, failed: sum(named, ({ failed }) => failed) };
  });
}
