/** Finds the cause of failures and delays. A charge is the waiting time and the failures counted against one place. */
import type { Bottleneck } from '../../../../core/model/presentation/system.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { DEADLINE_MIN } from '../../../../core/model/work/judge.ts';
import { hasFaultBetween, sumOutages, type RunOutage } from '../../../../core/model/work/outages.ts';
import { CALM } from '../../../../core/model/work/recovery.ts';
import { ALARM } from '../../../../core/model/work/score.ts';
import { covers } from '../../../../core/model/work/state.ts';
import { grouped, maxBy } from '../../../../core/util/list.ts';
import { chargeBacklog } from './backlog.ts';
import { chargesInPeriod, FAILURE_WEIGHT, isQueue, OUTAGE_SHARE, type Charge } from './charges.ts';
import type { Locator, RequestSite } from './locate.ts';
import { countWaiting, findConsumerGroup, workingInstances, type Part, type Period } from './parts.ts';

/** An instance or link with at least this fraction of its part's charges is named instead of the part. */
const STANDS_OUT = 0.75;

const OF_OVERLOAD: readonly Charge['reason'][] = ['waiting', 'refusing', 'slow'];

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

/** The period's charges, scaled so that a request that is stuck all through it weighs as much as a failed one. */
function chargesInStall(period: Period): readonly Charge[] {
  const factor = Math.max(1, FAILURE_WEIGHT / Math.max(1, period.last.time - period.first.time));
  return chargesInPeriod(period).map((charge) =>
    isQueue(charge) ? charge : { ...charge, time: factor * charge.time },
  );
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

const findLink = ({ node, caller }: RequestSite, { worldView }: Locator) =>
  worldView.links.find(({ ends }) => ends.includes(node) && ends.includes(caller!));

/** A hold-up in the network: one link if it stands out and is the only cut one, or else the way to the part. */
function nameWay({ place, standsOut, failed }: Ranked, locator: Locator): Bottleneck {
  const { part, node, caller } = place;
  const link = findLink(place, locator);
  const cuts = locator.cutLinks(node);
  const isCut = cuts.some((cut) => cut.caller === caller);
  const isOneOfCuts = isCut && cuts.length > 1;
  if (link && standsOut && !isOneOfCuts) {
    return { name: link.id, kind: 'link', failed, reason: isCut ? 'unreachable' : 'slow' };
  }
  return { name: part, kind: 'part', failed, reason: isCut ? 'cut-off' : 'unreachable' };
}

/**
 * The stopped instance, or the cut link to one, whose share of the requests queues up at the rest of a service. A
 * database's replicas and spare consumers may have had no share, and a fault during the outage has not caused it.
 */
function findMissing(place: Charge, parts: readonly Part[], period: Period, locator: Locator): Bottleneck['missing'] {
  const { reason, via } = place;
  const part = parts.find(({ name }) => name === place.part);
  if (!part || place.caller !== null) return undefined;
  const { report, faults, worldView, time } = period.query;
  const outage = report.outages.at(-1);
  const since = outage?.to === null ? outage.from : period.first.time;
  const sharesRequests = !part.config.consumes && workingInstances(worldView, part.nodes)[0]?.role === 'service';
  const isOverloaded = OF_OVERLOAD.includes(reason) && countWaiting(part, worldView, () => report) > 0;
  if (!sharesRequests || !isOverloaded || hasFaultBetween(faults, since, time)) return undefined;
  const wanted = part.nodes.filter((node) => !locator.isOnStandby(node));
  const stopped = wanted.flatMap((node) => locator.stopped(node) ?? []);
  const alike = stopped.filter((each) => each.reason === stopped[0]!.reason);
  if (alike[0]) {
    return { name: alike[0].node, reason: alike[0].reason === 'down' ? 'down' : 'paused', count: alike.length };
  }
  const cut = wanted.flatMap((node) => locator.cutLinks(node)).find(({ caller }) => caller === via.at(-1));
  return cut && { name: findLink(cut, locator)!.id, reason: 'unreachable', count: 1 };
}

function findLeaderless({ node, reason }: Charge, { last, query }: Period, locator: Locator) {
  const leaderlessUntil = query.leaderless.get(node) ?? -Infinity;
  const hasCandidates = [...query.leaderless].some(([server, until]) => until === Infinity && !locator.stopped(server));
  if (leaderlessUntil === Infinity && hasCandidates) return 'leaderless';
  // Calls from the time without a leader wait for their retries beyond its end.
  const awaitsRetries = reason === 'slow' && leaderlessUntil + CALM > last.time;
  return reason === 'leaderless' || awaitsRetries ? 'was-leaderless' : null;
}

function nameHoldUp(ranked: Ranked, parts: readonly Part[], period: Period, locator: Locator): Bottleneck {
  const { place, standsOut, failed } = ranked;
  const { part, node, caller, reason } = place;
  const found =
    caller === null ? ({ name: part, kind: 'part', failed, reason } as Bottleneck) : nameWay(ranked, locator);
  if (found.kind === 'link') return found;
  const leaderless = findLeaderless(place, period, locator);
  if (leaderless) return { ...found, reason: leaderless };
  const nodes = parts.find(({ name }) => name === part)?.nodes ?? [];
  const isStopped = (instance: NodeId): boolean => locator.stopped(instance)?.reason === reason;
  const isPartlyStopped = isStopped(node) && nodes.some((other) => !isStopped(other) && !locator.isOnStandby(other));
  const hasStopped = reason === 'down' || reason === 'paused';
  // `parts` lacks the brokers, but a part's only node has the part's own name.
  const hasSeveral = hasStopped ? node !== part : nodes.length > 1;
  const isOneOfSeveral = isPartlyStopped || (standsOut && hasSeveral);
  const stopped = new Set(ranked.charges.map((each) => each.node).filter(isStopped)).size;
  const hasRecovered = hasStopped && !isStopped(node);
  return {
    ...found,
    reason: hasRecovered ? `was-${reason}` : found.reason,
    ...(isOneOfSeveral && reason !== 'none-ready' && { instance: node }),
    ...(isPartlyStopped && !standsOut && stopped > 1 && { stopped }),
  };
}

/** An instance that is still stopped is a cause apart from an overload of its part that it does not explain. */
function splitOffStopped(ranked: Ranked, locator: Locator): readonly Ranked[] {
  if (!OF_OVERLOAD.includes(ranked.place.reason)) return [ranked];
  const stopped = ranked.charges.filter(({ node, reason }) => locator.stopped(node)?.reason === reason);
  return [ranked.charges.filter((charge) => !stopped.includes(charge)), stopped].flatMap(rankPlaces);
}

/**
 * Puts the only fault of the period's worst outage before the queue that it has left, which may do more harm. A queue
 * that has not drained is a cause of its own.
 */
function withOriginFirst(places: readonly Ranked[], { first, query }: Period): readonly Ranked[] {
  if (!places[0] || !isQueue(places[0].place)) return places;
  const outages = query.report.outages.filter(({ to }) => (to ?? Infinity) > first.time);
  const { cause, to } = maxBy(outages, ({ failed, late, overdue }) => failed + late + overdue) ?? {};
  if (!cause?.isBreak || !to || hasFaultBetween(query.faults, cause.time, to)) return places;
  const from = cause.time;
  const isOrigin = ({ reason, caller, since }: Charge): boolean =>
    (reason === 'down' || reason === 'paused' || caller !== null) && covers({ from, to: from + DEADLINE_MIN }, since);
  const origin = places.find(({ charges }) => charges.some(isOrigin));
  if (!origin) return places;
  return [{ ...origin, place: origin.charges.find(isOrigin)! }, ...places.filter((each) => each !== origin)];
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
  return withOriginFirst(notable, period).flatMap((ranked) => {
    const missing = findMissing(ranked.place, parts, period, locator);
    if (missing) return { ...nameHoldUp(ranked, parts, period, locator), missing };
    return splitOffStopped(ranked, locator).map((each) => nameHoldUp(each, parts, period, locator));
  });
}

/**
 * The worst hold-up that has done harm, and then the others with enough failures for an outage. A queue without failures
 * or an outage only shows the limit.
 */
export function listCauses(holdUps: readonly Bottleneck[], { first, last, query }: Period): readonly Bottleneck[] {
  const hasOutage = sumOutages(query.report.outages, first.time, last.time) > 0;
  const { recent, overdue } = query.report.headline;
  // The recent cause stands beside the strip, which is healthy while all work is on time.
  if (query.period === 'recent' && !hasOutage && overdue === 0 && recent.onTime === 1) return [];
  const harmful = holdUps.filter((holdUp) => hasOutage || holdUp.failed > 0 || !isQueue(holdUp));
  const keyOf = ({ name, reason }: Bottleneck): string => `${name} ${reason === 'down' || reason === 'paused'}`;
  const distinct = harmful.filter((holdUp) => harmful.find((each) => keyOf(each) === keyOf(holdUp)) === holdUp);
  return distinct.filter(({ failed }, at) => at === 0 || failed >= ALARM);
}
