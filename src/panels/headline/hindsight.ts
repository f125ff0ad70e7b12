/** A report learns of an outage late, and may revise its ends. The page tells of each outage as the rail draws it. */
import type { RunOutage, WorkReport } from '../../../workers/core/model/headline.ts';
import { joinOutages } from '../../../workers/core/model/work/reading.ts';

/** `isForeseen`: only the rest of the run shows this outage, so none of its work is counted yet. */
export type ToldOutage = RunOutage & { readonly isForeseen?: true };

const noCounts = { failed: 0, late: 0, overdue: 0, groups: [] };

/**
 * The outages that have begun by the time of a report, with the counts that the report knows.
 * @param computed the outages of all that is computed of the run
 */
export function outagesSoFar({ headline, outages: known }: WorkReport, computed: readonly RunOutage[]): ToldOutage[] {
  const { time, state, agreement } = headline;
  const isStall = (part: RunOutage | undefined): boolean => state === 'stalled' && part?.to === null;
  // A report may take several outages for one. Its counts begin with the first of them, but a stall is that of the last.
  const wholeOf = (part: RunOutage): RunOutage | undefined =>
    computed
      .filter(({ from, to }) => from <= (part.to ?? time) && (part.from < (to ?? Infinity) || part.from === from))
      .at(isStall(part) ? -1 : 0);
  const told = computed.flatMap((whole): ToldOutage[] => {
    const parts = known.filter((part) => wholeOf(part) === whole);
    const span = { from: whole.from, to: (whole.to ?? Infinity) <= time && !isStall(parts.at(-1)) ? whole.to : null };
    if (parts.length > 0) return [{ ...parts.reduce(joinOutages), ...span }];
    const hasBegun = whole.from < time || (whole.from === time && agreement?.value === null);
    return hasBegun ? [{ ...whole, ...noCounts, ...span, isForeseen: true }] : [];
  });
  return [...told, ...known.filter((part) => !wholeOf(part))].toSorted((a, b) => a.from - b.from);
}
