/** The limit of a system: the part or link that saturates first. */
import {
  BUSY,
  SATURATED,
  type Limit,
  type PartLoad,
  type Saturation,
} from '../../../../core/model/presentation/system.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { isWell } from '../../../../core/model/work/state.ts';
import { grouped, maxBy } from '../../../../core/util/list.ts';
import { tableGet } from '../../../../core/util/table.ts';
import { totalsInPeriod } from './attribution.ts';
import { partName } from './locate.ts';
import { findConsumerGroup, measureFlows, shareOfPeriod, workingInstances, type Part, type Period } from './parts.ts';
import { findOutstanding, sumOf } from './places.ts';

/** How near a part is to the capacity of its workers, its pools or its rate limit. `load` counts its queue too. */
export function saturationOfPart({ name, nodes, config }: Part, counts: PartLoad, period: Period): Saturation {
  const { first, last, query } = period;
  const requests = Math.max(1, counts.done + counts.failed);
  // A frozen instance holds its requests, which says nothing of its capacity.
  const running = nodes.filter((node) => !query.worldView.isPaused(node));
  const working = running.filter((node) => workingInstances(query.worldView, [node]).length > 0);
  const shares = working.map((node) => shareOfPeriod(period, node, 'scarcest'));
  const mean = shares.reduce((sum, share) => sum + share / shares.length, 0);
  // Chance alone makes one of several equal instances the busiest, so a standard error is taken off.
  const highest = Math.max(0, ...shares) * (1 - Math.sqrt((2 * shares.length) / requests));
  const rate = (counts.done * SECOND) / Math.max(1, last.time - first.time);
  const share = Math.max(mean, highest, config.rateLimit && rate / nodes.length / config.rateLimit);
  const utilisation = Math.min(1, Math.max(share, running.length < nodes.length ? 0 : counts.utilisationMax));
  return { name, kind: 'part', requests, utilisation, load: share * (1 + counts.waiting / requests) };
}

/** One for each direction. */
export function saturationsOfLink(name: string, { first, last }: Period): readonly Saturation[] {
  return tableGet(last.traffic, name)!.map((now, direction) => {
    const { transmission = 0, packets = 0 } = tableGet(first.traffic, name)?.[direction] ?? {};
    // At the start of a run, a single packet would fill the whole period.
    const load = (now.transmission - transmission) / Math.max(MILLISECOND, last.time - first.time);
    return { name, kind: 'link', requests: Math.max(1, now.packets - packets), utilisation: Math.min(1, load), load };
  });
}

const isFull = ({ reason }: { readonly reason: string }): boolean =>
  ['waiting', 'pool', 'refusing', 'connections'].includes(reason);

/**
 * The parts whose workers or connections wait at a saturated or full part, which has most of its load from them. More of them
 * would only wait there too.
 */
function listBlocked(saturations: readonly Saturation[], full: readonly Limit[], period: Period): string[] {
  const saturated = [...saturations.filter(({ utilisation }) => utilisation >= SATURATED), ...full].map(
    ({ name }) => name,
  );
  const queues = totalsInPeriod(period).filter(
    (each) => each.time > 0 && isFull(each) && saturated.includes(each.part),
  );
  const flows = measureFlows(period).toSorted((a, b) => b.rate - a.rate);
  const mainCallerOf = (part: string) => flows.find(({ to }) => to === part)?.from;
  return queues.flatMap(({ part, via, blocked }) => {
    const way = [...via.map((node) => partName(period.query.worldView, node)), part];
    const mainFrom = way.findLastIndex((name, at) => at === 0 || mainCallerOf(name) !== way[at - 1]);
    return way.slice(mainFrom, blocked ? via.indexOf(blocked.node) + 1 : 0).filter((name) => name !== part);
  });
}

/**
 * The parts that were full: more than 1% of the requests failed there for lack of room, or a third of all their time
 * was spent in its queue, with one waiting on average. The longest wait first, and then consumers that fall behind.
 */
function listFull(parts: readonly Part[], period: Period): Limit[] {
  const { first, last, query } = period;
  const { offered } = query.period === 'whole' ? query.report.headline : query.report.headline.recent;
  const all = totalsInPeriod(period);
  const waitMin = Math.max(last.time - first.time, sumOf(all, 'time') / 3);
  const full = [...grouped(all.filter(isFull), ({ part }) => part)]
    .filter(([, own]) => sumOf(own, 'time') >= waitMin || sumOf(own, 'failed') > Math.max(1, offered / 100))
    .sort(([, a], [, b]) => sumOf(b, 'time') - sumOf(a, 'time') || sumOf(b, 'failed') - sumOf(a, 'failed'))
    .map(([name, own]): Limit => {
      const { reason } = maxBy(own, (each) => each[sumOf(own, 'failed') > 0 ? 'failed' : 'time'])!;
      const instance = findOutstanding(own);
      return { name, kind: 'part', reason: reason as Limit['reason'], ...(instance !== undefined && { instance }) };
    });
  const isBehind = (part: Part): boolean =>
    !isWell(findConsumerGroup(part, query)?.state ?? 'healthy') &&
    workingInstances(query.worldView, part.nodes).some(({ busy, calling }) => busy.size + calling.size > 0);
  return [...full, ...parts.filter(isBehind).map(({ name }): Limit => ({ name, kind: 'part', reason: 'waiting' }))];
}

/**
 * The limit: the most loaded part that was full and is saturated (if none is saturated, any that was full), or else the busiest place.
 * Full parts come first, as a balancer has no load to measure.
 * @param places the highest load first
 */
export function findLimit(places: readonly Saturation[], parts: readonly Part[], period: Period): Limit | null {
  const allFull = listFull(parts, period);
  const blocked = listBlocked(places, allFull, period);
  const isUnblocked = ({ name }: Saturation | Limit): boolean => !blocked.includes(name);
  const saturations = places.filter(isUnblocked);
  const saturated = saturations.filter(({ load, utilisation }) => Math.min(load, utilisation) >= SATURATED);
  const [full] =
    saturated.length > 0
      ? saturated.flatMap(({ name }) => allFull.filter((each) => each.name === name))
      : allFull.filter(isUnblocked);
  const busiest = saturations.find(({ utilisation }) => utilisation >= BUSY);
  return full ?? (busiest ? { ...busiest, reason: 'busy' } : null);
}
