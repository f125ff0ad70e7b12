/** Reads a system's counters: the load on its parts, its limit, and the cause of its failures and delays. */
import { hasEnoughForRate, isCutShort } from '../../../../core/model/work/measure.ts';
import type { Bottleneck, PartLoad, SystemFold, SystemQuery } from '../../../../core/model/presentation/system.ts';
import { listCauses, listHoldUps } from './cause.ts';
import { sample } from './charges.ts';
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
import { hasWorkers, listParts, measureFlows, measurePart, measureRegions } from './parts.ts';

export function describeBottleneck(role: 'cause' | 'limit', bottleneck: Bottleneck, period: SystemQuery['period']) {
  const { name, instance, kind, reason, utilisation = 0, missing, stopped } = bottleneck;
  if (missing && role === 'cause') {
    const key = `service.cause.${missing.count > 1 ? 'several-missing' : 'missing'}.${missing.reason}`;
    return { key, args: { part: name, missing: missing.name, stopped: missing.count } };
  }
  if (stopped && role === 'cause') return { key: `service.cause.instances.${reason}`, args: { part: name, stopped } };
  // The cards show the recent utilisation, and a second percentage would seem to contradict them.
  const omitsPercent = reason === 'busy' && period === 'recent';
  const key = `service.${role}.${kind}.${omitsPercent ? 'closest' : reason}`;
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
      last: takeSnapshot({ ...counters, charges: sample(counters.charges, locator) }, worldView, time),
      query,
    };
    const parts = listParts(worldView);
    const measured = parts.filter(hasWorkers).map((part) => [part, measurePart(part, snapshots)] as const);
    const loads = measured.map(([, load]) => load).sort((a, b) => b.utilisationMax - a.utilisationMax);
    const saturations = [
      ...measured.map(([part, load]) => saturationOfPart(part, load, snapshots)),
      ...worldView.links.flatMap(({ id }) => saturationsOfLink(id, snapshots)),
    ].sort((a, b) => b.load - a.load);
    const holdUps = listHoldUps(parts, snapshots, locator);
    const [cause = null, ...otherCauses] = listCauses(holdUps, snapshots);
    const { recent } = report.headline;
    const isLongEnough = query.period === 'whole' || !isCutShort(recent.period, window);
    // Rates, and so a limit, mean nothing in a short time with few requests.
    const hasRates = isLongEnough || hasEnoughForRate(recent);
    const limit = hasRates ? findLimit(saturations, holdUps, snapshots) : null;
    const bottleneck = cause ?? limit;
    const isBottleneck = ({ name }: PartLoad): number => Number(name === bottleneck?.name);
    return {
      parts: loads.toSorted((a, b) => isBottleneck(b) - isBottleneck(a)),
      cause,
      otherCauses,
      limit,
      bottleneck,
      saturations,
      hasRates,
      flows: measureFlows(snapshots),
      byRegion: measureRegions(parts.filter(hasWorkers), snapshots),
      warning: bottleneck && describeBottleneck(cause ? 'cause' : 'limit', bottleneck, query.period),
    };
  },
};
