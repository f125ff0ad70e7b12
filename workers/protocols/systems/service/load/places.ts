/** Where requests have failed, and where they have waited. Both are counted, and neither is ranked against the other. */
import type { Place } from '../../../../core/model/presentation/system.ts';
import { grouped } from '../../../../core/util/list.ts';
import { chargesInPeriod, type Charge } from './charges.ts';
import type { Period } from './parts.ts';

/** An instance with at least this fraction of its part's waiting is named beside the part. */
const STANDS_OUT = 0.75;

export const sumOf = (charges: readonly Charge[], count: 'time' | 'failed'): number =>
  charges.reduce((sum, each) => sum + each[count], 0);

/** A request that is on its way to a node is at the link, or without a direct link at the node's part. */
function nameOf({ part, node, caller }: Charge, { query }: Period): Pick<Place, 'name' | 'kind'> {
  const link =
    caller !== null && query.worldView.links.find(({ ends }) => ends.includes(node) && ends.includes(caller));
  return link ? { name: link.id, kind: 'link' } : { name: part, kind: 'part' };
}

export function findOutstanding(charges: readonly Charge[]): string | undefined {
  const ofNodes = [...grouped(charges, ({ node }) => node).values()];
  const own = ofNodes.find((each) => sumOf(each, 'time') >= STANDS_OUT * sumOf(charges, 'time'))?.[0];
  return own && own.node !== own.part && sumOf(charges, 'time') > 0 ? own.node : undefined;
}

export function listPlaces(period: Period): Place[] {
  const unusual = chargesInPeriod(period).filter(({ reason }) => reason !== 'usual');
  return [...grouped(unusual, (charge) => nameOf(charge, period).name).values()].map((own) => ({
    ...nameOf(own[0]!, period),
    failed: sumOf(own, 'failed'),
    waited: sumOf(own, 'time'),
  }));
}
