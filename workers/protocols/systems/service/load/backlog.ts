/** Charges a consumer's late, waiting and dropped messages to the places that hold them up. */
import { periodsOfGroup } from '../../../../core/model/headline.ts';
import { SATURATED } from '../../../../core/model/presentation/system.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { hasFaultBetween } from '../../../../core/model/work/outages.ts';
import type { Span } from '../../../../core/model/work/score.ts';
import { isWell } from '../../../../core/model/work/state.ts';
import { tableGet } from '../../../../core/util/table.ts';
import { chargesInPeriod, FAILURE_WEIGHT, isQueue, isSameSite, OUTAGE_SHARE, type Charge } from './charges.ts';
import type { Locator, RequestSite } from './locate.ts';
import { countInPeriod, findConsumerGroup, workingInstances, type Part, type Period } from './parts.ts';

/** An instance's busy workers in its last second. A consumer may be saturated with one, as with a prefetch of 1. */
function meanBusy(node: NodeId, { worldView }: Locator): number {
  const [state] = workingInstances(worldView, [node]);
  return state ? state.workers * (state.load.seconds.at(-1) ?? 1) : Infinity;
}

/** Where a consumer's backlog is held up: at its stopped instances, its busy workers, or the broker. */
export function locateBacklog(part: Part, locator: Locator): readonly RequestSite[] {
  const locateWorkers = (node: NodeId) =>
    locator.contents(node).workers.map((_job, turn) => locator.behindQueue(node, 'waiting', turn));
  const wanted = part.nodes.filter((node) => !locator.isOnStandby(node));
  const held = wanted.flatMap((node) => locator.stopped(node) ?? locateWorkers(node));
  const atBroker = locator.atBroker(part.nodes[0]!, 'waiting');
  // Ordinary work explains less than a fault at the broker if an instance is idle, now or often.
  const isIdle = (node: NodeId): boolean => locateWorkers(node).length === 0 || meanBusy(node, locator) < SATURATED;
  const hasRoom = held.every(isQueue) && wanted.some(isIdle);
  const cutOff = atBroker.filter(({ caller }) => wanted.some((node) => node === caller));
  return held.length === 0 || (hasRoom && !atBroker.every(isQueue)) ? atBroker : [...held, ...cutOff];
}

type Group = NonNullable<ReturnType<typeof findConsumerGroup>>;

const spread = (places: readonly RequestSite[], since: Nanoseconds, time: Nanoseconds): Charge[] =>
  places.map((place) => ({ ...place, since, time: Math.ceil(time / places.length), failed: 0, failedAt: 0 }));

/** The places that became blocked within a deadline before an outage began. An older fault had done no harm. */
function locateOnset({ name }: Part, group: Group, start: Nanoseconds, { last }: Period): readonly RequestSite[] {
  const changes = last.blockages.filter(({ consumer }) => consumer === name);
  const at = (time: Nanoseconds) => changes.findLast(({ from }) => from <= time)?.places ?? [];
  const older = at(start - (group.overdueAfter ?? 0));
  return at(start).filter((place) => !older.some((other) => isSameSite(place, other)));
}

/**
 * An outage that is over is charged to the fault with which it began, or else to the instances that have been
 * saturated. These weigh just enough to be named, so that a callee that held them up weighs more.
 */
function chargePast(part: Part, group: Group, outage: Span, period: Period, locator: Locator): readonly Charge[] {
  const length = Math.max(0, outage.to - Math.max(outage.from, period.first.time));
  const onset = locateOnset(part, group, outage.from, period);
  if (onset.length > 0) return spread(onset, outage.from, length);
  const saturated = part.nodes.filter((node) => (tableGet(period.last.nodes, node)?.peak ?? 0) >= SATURATED);
  const queues = saturated.map((node) => locator.place(node, 'waiting'));
  return spread(queues, outage.from, OUTAGE_SHARE * length);
}

/** Puts stopped nodes before the places of the running jobs, and drops those that a job has only for the moment. */
function withoutChance(held: readonly RequestSite[], from: Nanoseconds, period: Period, locator: Locator) {
  const length = period.last.time - Math.max(from, period.first.time);
  const isByChance = (place: RequestSite): boolean => {
    if (place.via.length === 0) return isQueue(place) && meanBusy(place.node, locator) < SATURATED;
    const sampled = chargesInPeriod(period).filter((charge) => isSameSite(place, charge));
    return place.reason === 'slow' && sampled.reduce((sum, { time }) => sum + time, 0) < OUTAGE_SHARE * length;
  };
  const stopped = held.filter(({ node }) => locator.stopped(node));
  return stopped.length === 0 ? held : [...stopped, ...held.filter((at) => !stopped.includes(at) && !isByChance(at))];
}

function chargeLasting(part: Part, group: Group, start: Nanoseconds, period: Period, locator: Locator) {
  const held = withoutChance(locateBacklog(part, locator), start, period, locator);
  // Idle consumers show no place. After a fault, their messages may wait in a producer or for a rebalance.
  const isIdle = held.every((place) => isQueue(place) && place.via.length === 0 && !part.nodes.includes(place.node));
  // Consumers that catch up, with no further fault since, are not overloaded: they work off what the first has left.
  const isUndisturbed = !hasFaultBetween(period.query.faults, start, period.last.time);
  const isCatchingUp = isUndisturbed && held.every(isQueue) && group.recent.done > group.recent.offered;
  const onset = locateOnset(part, group, start, period);
  // Where only faults hold the backlog up, those like the one that began the outage explain it.
  const isLikeOnset = (place: RequestSite) =>
    onset.some((first) => first.part === place.part && first.reason === place.reason);
  const faults = held.some(isQueue) ? [] : held.filter(isLikeOnset);
  const blamed = isIdle || isCatchingUp ? onset : faults;
  // Messages whose handling has failed are charged where it did. The other failures are the broker's drops.
  const dropped = Math.max(0, group.recent.failed - countInPeriod(period, part.nodes, 'failed'));
  return spread(blamed.length > 0 ? blamed : held, start, (dropped + group.overdue + group.pending) * FAILURE_WEIGHT);
}

export function chargeBacklog(part: Part, period: Period, locator: Locator): readonly Charge[] {
  const group = findConsumerGroup(part, period.query);
  if (!group) return [];
  // A stall is a part of another period.
  const outages = periodsOfGroup(period.query.report, group.name).filter(({ state }) => state !== 'stalled');
  return [
    ...outages.flatMap(({ from, to }) => (to === null ? [] : chargePast(part, group, { from, to }, period, locator))),
    ...(isWell(group.state) ? [] : chargeLasting(part, group, outages.at(-1)?.from ?? 0, period, locator)),
  ];
}
