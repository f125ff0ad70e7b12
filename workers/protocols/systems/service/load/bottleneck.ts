/** The bottleneck is the place charged with the most waiting and failures, or else a nearly saturated one, if any. */
import type { Bottleneck, PartLoad, Saturation, SystemFold } from '../../../../core/model/presentation/system.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isWell } from '../../../../core/model/work/state.ts';
import { tableForEach, tableGet } from '../../../../core/util/table.ts';
import { sample, type Charge } from './charges.ts';
import {
  copyCounters,
  countedNotes,
  countEvent,
  firstSnapshot,
  noCounters,
  takeSnapshot,
  type Counters,
} from './counters.ts';
import { Locator, type Place } from './locate.ts';
import {
  findConsumerGroup,
  hasWorkers,
  listParts,
  measureFlows,
  measurePart,
  type Part,
  type Period,
} from './parts.ts';
import { measureSaturation } from './saturation.ts';

/** A failed request weighs as much as a wait for the usual timeout. */
const FAILURE_WEIGHT = 10 * SECOND;
/** An instance or link with at least this fraction of its part's charges is named instead of the part. */
const STANDS_OUT = 0.75;
/** At or above this utilisation, queues grow fast. */
const BUSY = 0.7;

const sum = (charges: readonly Charge[], of: (charge: Charge) => number = weigh): number =>
  charges.reduce((total, each) => total + of(each), 0);
const weigh = ({ time, failed }: Charge): Nanoseconds => time + failed * FAILURE_WEIGHT;

/** Groups the charges by key, the group with the largest sum first. */
export function rank(charges: readonly Charge[], keyOf: (charge: Charge) => string): readonly (readonly Charge[])[] {
  const byKey = new Map<string, Charge[]>();
  for (const each of charges) byKey.set(keyOf(each), [...(byKey.get(keyOf(each)) ?? []), each]);
  return [...byKey.values()].sort((a, b) => sum(b) - sum(a));
}

export function chargesInPeriod({ first, last }: Pick<Period, 'first' | 'last'>): readonly Charge[] {
  const charges: Charge[] = [];
  tableForEach(last.charges, (now, key) => {
    const { time = 0, failed = 0 } = tableGet(first.charges, key) ?? {};
    charges.push({ ...now, time: now.time - time, failed: now.failed - failed });
  });
  return charges;
}

/** A backlog of messages is at the consumers' workers or, if those are idle, at the broker. */
export function locateBacklog(part: Part, locator: Locator): readonly Place[] {
  const locateWorkers = (node: NodeId) =>
    locator.contents(node).workers.map((_job, turn) => locator.behindQueue(node, 'waiting', turn));
  const wanted = part.nodes.filter((node) => !locator.isOnStandby(node));
  const held = wanted.flatMap((node) => locator.stopped(node) ?? locateWorkers(node));
  return held.length > 0 ? held : locator.atBroker(part.nodes[0]!);
}

function chargeBacklog(part: Part, { query }: Period, locator: Locator): readonly Charge[] {
  const group = findConsumerGroup(part, query);
  if (!group || isWell(group.state)) return [];
  const places = locateBacklog(part, locator);
  const time = ((group.recent.failed + group.overdue + group.pending) * FAILURE_WEIGHT) / places.length;
  return places.map((place) => ({ ...place, time, failed: 0 }));
}

/** Whether a charge is worth reporting: it explains an outage, or 1% of the requests, or a third of their time. */
function isNotable(own: readonly Charge[], all: readonly Charge[], { first, last, query }: Period): boolean {
  const { headline, outages } = query.report;
  const outageTime = outages.reduce(
    (total, { from, to }) => total + Math.max(0, (to ?? last.time) - Math.max(from, first.time)),
    0,
  );
  if (outageTime > 0) return sum(own) >= outageTime / 2;
  const { offered } = query.period === 'whole' ? headline : headline.recent;
  const waited = sum(own, ({ time }) => time);
  // A single failure, or a queue that is mostly empty, is noise.
  const isQueueing = waited >= Math.max(last.time - first.time, sum(all, ({ time }) => time) / 3);
  return isQueueing || sum(own, ({ failed }) => failed) > Math.max(1, offered / 100);
}

/** @param own the charges of one part, or of the network on the way to it */
function describe(own: readonly Charge[], parts: readonly Part[], { query }: Period, locator: Locator): Bottleneck {
  const [largest] = rank(own, ({ node, caller }) => `${node} ${caller}`);
  const standsOut = sum(largest!) >= STANDS_OUT * sum(own);
  const { part, node, caller, reason } = rank(standsOut ? largest! : own, (each) => each.reason)[0]![0]!;
  const found = {
    name: part,
    kind: 'part',
    failed: sum(standsOut ? largest! : own, ({ failed }) => failed),
    utilisation: 0,
  } as const;
  const link = query.worldView.links.find(({ ends }) => ends.includes(node) && ends.includes(caller!));
  if (link && standsOut) {
    const isCut = link.ends.some((end) => !query.worldView.isLinkUsable(link.id, end));
    return { ...found, name: link.id, kind: 'link', reason: isCut ? 'unreachable' : 'slow' };
  }
  if (query.leaderless.includes(node)) return { ...found, reason: 'leaderless' };
  const isOneOfSeveral = standsOut && (parts.find(({ name }) => name === part)?.nodes.length ?? 0) > 1;
  const isOver = (reason === 'down' || reason === 'paused') && locator.stopped(node)?.reason !== reason;
  return {
    ...found,
    reason: caller !== null ? 'unreachable' : isOver ? `was-${reason}` : (reason as Bottleneck['reason']),
    ...(isOneOfSeveral && { instance: node }),
  };
}

/** @param consumers their workers look idle during calls, although they can take no further message */
function findBusiest(
  loads: readonly PartLoad[],
  consumers: readonly Saturation[],
  { first, last, query }: Period,
): Bottleneck | null {
  const links = query.worldView.links.flatMap(({ id }) =>
    tableGet(last.traffic, id)!.map(({ transmission }, direction) => {
      const before = tableGet(first.traffic, id)?.[direction]?.transmission ?? 0;
      // At the start of a run, a single packet would fill the whole period.
      const utilisation = Math.min(1, (transmission - before) / Math.max(MILLISECOND, last.time - first.time));
      return { name: id, kind: 'link', utilisation } as const;
    }),
  );
  const parts = loads.map(({ name, utilisationMax }) => ({ name, kind: 'part', utilisation: utilisationMax }) as const);
  const held = consumers.map(({ name, load }) => ({ name, kind: 'part', utilisation: Math.min(1, load) }) as const);
  const [busiest] = [...parts, ...held, ...links].sort((a, b) => b.utilisation - a.utilisation);
  return busiest && busiest.utilisation >= BUSY ? { ...busiest, reason: 'busy', failed: 0 } : null;
}

function findBottleneck(parts: readonly Part[], period: Period, locator: Locator): Bottleneck | undefined {
  const all = [...chargesInPeriod(period), ...parts.flatMap((part) => chargeBacklog(part, period, locator))];
  const unusual = all.filter(({ reason }) => reason !== 'usual');
  const own = rank(unusual, ({ part, caller }) => `${part} ${caller === null}`).find((each) =>
    isNotable(each, all, period),
  );
  return own && describe(own, parts, period, locator);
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
    const saturations = query.period === 'whole' ? measured.map((each) => measureSaturation(...each, period)) : [];
    const consumers = saturations.filter((_each, at) => measured[at]![0].config.consumes);
    const bottleneck = findBottleneck(parts, period, locator) ?? findBusiest(loads, consumers, period);
    const isFirst = ({ name }: PartLoad): number => Number(name === bottleneck?.name);
    return {
      parts: loads.toSorted((a, b) => isFirst(b) - isFirst(a)),
      bottleneck,
      saturations: saturations.sort((a, b) => b.load - a.load),
      flows: measureFlows(period),
      warning: bottleneck && {
        key: `service.bottleneck.${bottleneck.kind}.${bottleneck.reason}`,
        args: { part: bottleneck.instance ?? bottleneck.name, percent: Math.round(100 * bottleneck.utilisation) },
      },
    };
  },
};
