/** Reads a system's counters: the load on its parts, its limit, and the cause of its failures and delays. */
import { translator } from '../../../../core/model/presentation/language.ts';
import type { Bottleneck, PartLoad, SystemFold } from '../../../../core/model/presentation/system.ts';
import { findCause, listHoldUps } from './cause.ts';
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
import { hasWorkers, listParts, measureFlows, measurePart } from './parts.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

function describe(role: 'cause' | 'limit', { name, instance, kind, reason, utilisation = 0 }: Bottleneck) {
  const key = `service.${role}.${kind}.${reason}`;
  const args = { part: instance ?? name, percent: Math.round(100 * utilisation) };
  const write = (language: 'en' | 'zh') => translator<string>({ en, zh }, language)(key, args).replace(/<\/?b>/g, '');
  return { key, args, text: { en: write('en'), zh: write('zh') } };
}

export const systemLoad: SystemFold<Counters> = {
  on: countedNotes,
  initial: noCounters,
  copy: copyCounters,
  step: countEvent,
  read(counters, query) {
    const { worldView, time, window } = query;
    const locator = new Locator(worldView, time, query);
    const recent =
      counters.snapshots.findLast((snapshot) => snapshot.time <= time - 0.75 * window) ?? counters.snapshots[0]!;
    const period = {
      first: query.period === 'whole' ? firstSnapshot : recent,
      last: takeSnapshot({ ...counters, charges: sample(counters.charges, locator) }, worldView, time),
      query,
    };
    const parts = listParts(worldView);
    const measured = parts.filter(hasWorkers).map((part) => [part, measurePart(part, period)] as const);
    const loads = measured.map(([, load]) => load).sort((a, b) => b.utilisationMax - a.utilisationMax);
    const saturations = [
      ...measured.map(([part, load]) => saturationOfPart(part, load, period)),
      ...worldView.links.flatMap(({ id }) => saturationsOfLink(id, period)),
    ].sort((a, b) => b.load - a.load);
    const holdUps = listHoldUps(parts, period, locator);
    const cause = findCause(holdUps, period);
    const limit = findLimit(saturations, holdUps);
    const bottleneck = cause ?? limit;
    const isFirst = ({ name }: PartLoad): number => Number(name === bottleneck?.name);
    return {
      parts: loads.toSorted((a, b) => isFirst(b) - isFirst(a)),
      cause,
      limit,
      bottleneck,
      saturations,
      flows: measureFlows(period),
      warning: bottleneck && describe(cause ? 'cause' : 'limit', bottleneck),
    };
  },
};
