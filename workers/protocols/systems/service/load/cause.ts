/** Finds the cause of failures and delays. A charge is the waiting time and the failures counted against one place. */
import { periodsOfGroup } from '../../../../core/model/headline.ts';
import { SATURATED, type Bottleneck } from '../../../../core/model/presentation/system.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { sumOutages, type RunOutage } from '../../../../core/model/work/outages.ts';
import { covers, isWell } from '../../../../core/model/work/state.ts';
import { tableForEach, tableGet } from '../../../../core/util/table.ts';
import { grouped } from '../../../../core/util/list.ts';
import type { Charge } from './charges.ts';
import type { Locator, RequestSite } from './locate.ts';
import { countInPeriod, findConsumerGroup, type Part, type Period } from './parts.ts';

/** A failed request weighs as much as a wait for the usual timeout. */
const FAILURE_WEIGHT = 10 * SECOND;
/** An instance or link with at least this fraction of its part's charges is named instead of the part. */
const STANDS_OUT = 0.75;
/** A place explains an outage if its charges amount to this fraction of the outage's time. */
const OUTAGE_SHARE = 0.5;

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

export function chargesInPeriod({ first, last }: Pick<Period, 'first' | 'last'>): readonly Charge[] {
  const charges: Charge[] = [];
  tableForEach(last.charges, (now, key) => {
    const { time = 0, failed = 0 } = tableGet(first.charges, key) ?? {};
    charges.push({ ...now, time: now.time - time, failed: now.failed - failed });
  });
  return charges;
}

/** A request that waits for a worker or a connection gets its turn; whatever holds those is charged in its place. */
const isQueue = ({ reason }: { readonly reason: string }): boolean => reason === 'waiting' || reason === 'pool';

/** The period's charges, scaled so that a request that is stuck all through it weighs as much as a failed one. */
function chargesInStall(period: Period): readonly Charge[] {
  const factor = Math.max(1, FAILURE_WEIGHT / Math.max(1, period.last.time - period.first.time));
  return chargesInPeriod(period).map((charge) =>
    isQueue(charge) ? charge : { ...charge, time: factor * charge.time },
  );
}

/** Where a consumer's backlog is held up: at its stopped instances and busy workers or, without any, at the broker. */
export function locateBacklog(part: Part, locator: Locator): readonly RequestSite[] {
  const locateWorkers = (node: NodeId) =>
    locator.contents(node).workers.map((_job, turn) => locator.behindQueue(node, 'waiting', turn));
  const wanted = part.nodes.filter((node) => !locator.isOnStandby(node));
  const held = wanted.flatMap((node) => locator.stopped(node) ?? locateWorkers(node));
  const atBroker = locator.atBroker(part.nodes[0]!, 'waiting');
  // Ordinary work beside an idle instance explains less than a fault at the broker.
  const hasRoom = held.every(isQueue) && wanted.some((node) => locateWorkers(node).length === 0);
  return held.length === 0 || (hasRoom && !atBroker.every(isQueue)) ? atBroker : held;
}

/** The places that were blocked when a consumer's outages of the period began. */
function locateBlockages({ name }: Part, group: string, { first, last, query }: Period): readonly RequestSite[] {
  const outages = periodsOfGroup(query.report, group).filter(({ to }) => (to ?? Infinity) > first.time);
  return last.blockages
    .filter((blockage) => blockage.consumer === name && outages.some(({ from }) => covers(blockage, from)))
    .map(({ place }) => place);
}

/**
 * A backlog that is over lay at the instances that have been saturated. It weighs just enough to be named, so that a
 * callee that held them up weighs more.
 */
function chargePastBacklog({ nodes }: Part, group: string, period: Period, locator: Locator): readonly Charge[] {
  const outages = period.query.report.outages.filter(({ groups }) => groups.includes(group));
  const full = nodes.filter((node) => (tableGet(period.last.nodes, node)?.peak ?? 0) >= SATURATED);
  const time = Math.ceil((OUTAGE_SHARE * sumOutages(outages, period.first.time, period.last.time)) / full.length);
  return full.map((node) => ({ ...locator.place(node, 'waiting'), time, failed: 0, failedAt: 0 }));
}

function chargeBacklog(part: Part, period: Period, locator: Locator): readonly Charge[] {
  const group = findConsumerGroup(part, period.query);
  if (!group) return [];
  const present = isWell(group.state) ? [] : locateBacklog(part, locator);
  const blocked = locateBlockages(part, group.name, period);
  if (present.length + blocked.length === 0) return chargePastBacklog(part, group.name, period, locator);
  // A queue that a fault has left behind is charged to that fault.
  const places = present.every(isQueue) && blocked.length > 0 ? blocked : present;
  const { failed, late } = period.query.period === 'whole' ? group : group.recent;
  // Messages whose handling has failed are charged where it did. The other failures are the broker's drops.
  const dropped = Math.max(0, failed - countInPeriod(period, part.nodes, 'failed'));
  const time = ((dropped + late + group.overdue + group.pending) * FAILURE_WEIGHT) / places.length;
  return places.map((place) => ({ ...place, time, failed: 0, failedAt: 0 }));
}

/** The outages that some charges can explain. A consumer's backlog does not arise from the calls of other parts. */
function outagesBehind(own: readonly Charge[], parts: readonly Part[], { query }: Period): readonly RunOutage[] {
  const others = parts.flatMap(({ nodes, config }) => (config.consumes ? [] : nodes));
  const { outages } = query.report;
  if (own.some(({ via, node }) => !others.includes(via[0] ?? node))) return outages;
  const consumers = parts.flatMap((part) => findConsumerGroup(part, query)?.name ?? []);
  return outages.filter(({ groups }) => groups.length === 0 || groups.some((name) => !consumers.includes(name)));
}

/** Whether a charge is worth reporting: it explains an outage, or 1% of the requests, or a third of their time. */
function isNotable(own: readonly Charge[], all: readonly Charge[], parts: readonly Part[], period: Period): boolean {
  const { first, last, query } = period;
  const { headline } = query.report;
  const outageTime = sumOutages(outagesBehind(own, parts, period), first.time, last.time);
  if (outageTime > 0) return sum(own) >= OUTAGE_SHARE * outageTime;
  const { offered } = query.period === 'whole' ? headline : headline.recent;
  const waited = sum(own, ({ time }) => time);
  // A single failure, or a queue that is mostly empty, is noise.
  const isQueueing = waited >= Math.max(last.time - first.time, sum(all, ({ time }) => time) / 3);
  return isQueueing || sum(own, ({ failed }) => failed) > Math.max(1, offered / 100);
}

function nameHoldUp(
  { place, standsOut, failed }: Ranked,
  parts: readonly Part[],
  { query }: Period,
  locator: Locator,
): Bottleneck {
  const { part, node, caller, reason } = place;
  const found = { name: part, kind: 'part', failed } as const;
  const link = caller && query.worldView.links.find(({ ends }) => ends.includes(node) && ends.includes(caller));
  const isCut = link && locator.isCut(link);
  const isOneOfCuts = isCut && locator.cutLinks(node).length > 1;
  if (link && standsOut && !isOneOfCuts)
    return { ...found, name: link.id, kind: 'link', reason: isCut ? 'unreachable' : 'slow' };
  const hasCandidates = query.leaderless.some((server) => !locator.stopped(server));
  if (query.leaderless.includes(node) && hasCandidates) return { ...found, reason: 'leaderless' };
  const nodes = parts.find(({ name }) => name === part)?.nodes ?? [];
  const isStopped = (instance: NodeId): boolean => locator.stopped(instance)?.reason === reason;
  const isPartlyStopped = isStopped(node) && nodes.some((other) => !isStopped(other) && !locator.isOnStandby(other));
  // `parts` lacks the brokers, but a part's only node has the part's own name.
  const hasSeveral = isStopped(node) ? node !== part : nodes.length > 1;
  const isOneOfSeveral = isPartlyStopped || (standsOut && hasSeveral);
  const onTheWay = isCut ? 'cut-off' : 'unreachable';
  const hasRecovered = (reason === 'down' || reason === 'paused') && !isStopped(node);
  return {
    ...found,
    reason: caller !== null ? onTheWay : hasRecovered ? `was-${reason}` : (reason as Bottleneck['reason']),
    ...(isOneOfSeveral && reason !== 'none-ready' && { instance: node }),
  };
}

/**
 * The places at which a notable share of the work waited or failed, the worst first. The cause stands beside the clients'
 * figures, so once those show an outage, their requests come before any backlog of messages. Failed async calls are no
 * outage, and come last.
 */
export function listHoldUps(parts: readonly Part[], period: Period, locator: Locator): readonly Bottleneck[] {
  const listNotable = (all: readonly Charge[]) =>
    rankPlaces(all).filter(({ charges: own }) => isNotable(own, all, parts, period));
  const { headline, ownPeriods } = period.query.report;
  const outages = ownPeriods.filter((own) => covers(own, period.last.time));
  const isStalled = outages.some(({ state }) => state === 'stalled');
  const charges = isStalled ? chargesInStall(period) : chargesInPeriod(period);
  const awaiting = parts.flatMap(({ nodes, config }) => (config.consumes ? nodes : config.clients));
  const isAwaited = ({ via, node }: Charge): boolean => awaiting.includes(via[0] ?? node);
  const ofRequests = charges.map((charge) => (isAwaited(charge) ? charge : { ...charge, failed: 0 }));
  const ofBacklogs = parts.flatMap((part) => chargeBacklog(part, period, locator));
  const notable = [
    ...(outages.length > 0 && headline.recent.onTime !== 1 ? listNotable(ofRequests) : []),
    ...listNotable([...ofRequests, ...ofBacklogs]),
    ...listNotable(charges.filter((charge) => !isAwaited(charge))),
  ];
  return notable.map((ranked) => nameHoldUp(ranked, parts, period, locator));
}

/** The worst hold-up that has done harm. A queue without failures or an outage has not: it only shows the limit. */
export function findCause(holdUps: readonly Bottleneck[], { first, last, query }: Period): Bottleneck | null {
  const hasOutage = sumOutages(query.report.outages, first.time, last.time) > 0;
  const { recent, overdue } = query.report.headline;
  // The recent cause stands beside the strip, which is healthy while all work is on time.
  if (query.period === 'recent' && !hasOutage && overdue === 0 && recent.onTime === 1) return null;
  return holdUps.find((holdUp) => hasOutage || holdUp.failed > 0 || !isQueue(holdUp)) ?? null;
}
