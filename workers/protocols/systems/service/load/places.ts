/** Where requests have failed, and where they have waited. Both are counted, and neither is ranked against the other. */
import type { Place } from '../../../../core/model/presentation/system.ts';
import { grouped } from '../../../../core/util/list.ts';
import { totalsInPeriod, type SiteTotal } from './attribution.ts';
import type { Period } from './parts.ts';

/** An instance with at least this fraction of its part's waiting is named beside the part. */
const STANDS_OUT = 0.75;

export const sumOf = (totals: readonly SiteTotal[], count: 'time' | 'failed'): number =>
  totals.reduce((sum, each) => sum + each[count], 0);

/** A request that is on its way to a node is at the link, or without a direct link at the node's part. */
function nameOf({ part, node, caller }: SiteTotal, { query }: Period): Pick<Place, 'name' | 'kind'> {
  const link =
    caller !== null && query.worldView.links.find(({ ends }) => ends.includes(node) && ends.includes(caller));
  return link ? { name: link.id, kind: 'link' } : { name: part, kind: 'part' };
}

export function findOutstanding(totals: readonly SiteTotal[]): string | undefined {
  const ofNodes = [...grouped(totals, ({ node }) => node).values()];
  const own = ofNodes.find((each) => sumOf(each, 'time') >= STANDS_OUT * sumOf(totals, 'time'))?.[0];
  return own && own.node !== own.part && sumOf(totals, 'time') > 0 ? own.node : undefined;
}

export function listPlaces(period: Period): Place[] {
  const unusual = totalsInPeriod(period).filter(({ reason }) => reason !== 'usual');
  return [...grouped(unusual, (total) => nameOf(total, period).name).values()].map((own) => ({
    ...nameOf(own[0]!, period),
    failed: sumOf(own, 'failed'),
    waited: sumOf(own, 'time'),
  }));
}
