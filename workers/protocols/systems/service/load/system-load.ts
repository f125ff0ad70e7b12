/** Reads a system's counters: the load on its parts, its limit, and where requests failed and waited. */
import type { Limit, PartLoad, SystemFold, SystemQuery } from '../../../../core/model/presentation/system.ts';
import { sample } from './attribution.ts';
import {
  copyCounters,
  countedNotes,
  countEvent,
  firstSnapshot,
  noCounters,
  takeSnapshot,
  type Counters,
} from './counters.ts';
import { findLimit, saturationOfPart, saturationsOfLink } from './limit.ts';
import { Locator } from './locate.ts';
import { hasWorkers, listParts, measureFlows, measurePart } from './parts.ts';
import { listPlaces } from './places.ts';

const RATE_UNITS_MIN = 10;

function describeLimit({ name, instance, kind, reason, utilisation = 0 }: Limit, period: SystemQuery['period']) {
  // The cards show the recent utilisation, and a second percentage would seem to contradict them.
  const omitsPercent = reason === 'busy' && period === 'recent';
  const key = `service.limit.${kind}.${omitsPercent ? 'closest' : reason}`;
  const args = {
    part: instance ?? name,
    ...(kind === 'link' && { link: name }),
    percent: Math.round(100 * utilisation),
  };
  return { key, args };
}

export const systemLoad: SystemFold<Counters> = {
  on: countedNotes,
  initial: noCounters,
  copy: copyCounters,
  step: countEvent,
  read(counters, query, start) {
    const { worldView, time, window, report } = query;
    const locator = new Locator(worldView, time, query);
    const snapshots = {
      first: start ? takeSnapshot(start.value, start.worldView, start.from) : firstSnapshot,
      last: takeSnapshot({ ...counters, attribution: sample(counters.attribution, locator) }, worldView, time),
      query,
    };
    const parts = listParts(worldView);
    const measured = parts.filter(hasWorkers).map((part) => [part, measurePart(part, snapshots)] as const);
    const loads = measured.map(([, load]) => load).sort((a, b) => b.utilisationMax - a.utilisationMax);
    const saturations = [
      ...measured.map(([part, load]) => saturationOfPart(part, load, snapshots)),
      ...worldView.links.flatMap(({ id }) => saturationsOfLink(id, snapshots)),
    ].sort((a, b) => b.load - a.load);
    const { done, failed } = report.headline;
    // Rates, and so a limit, mean nothing in a run's first moments.
    const hasRates = query.period === 'whole' || time >= window || done + failed >= RATE_UNITS_MIN;
    const limit = hasRates ? findLimit(saturations, parts, snapshots) : null;
    const isLimit = ({ name }: PartLoad): number => Number(name === limit?.name);
    return {
      parts: loads.toSorted((a, b) => isLimit(b) - isLimit(a)),
      places: listPlaces(snapshots),
      limit,
      saturations,
      hasRates,
      flows: measureFlows(snapshots),
      warning: limit && describeLimit(limit, query.period),
    };
  },
};
