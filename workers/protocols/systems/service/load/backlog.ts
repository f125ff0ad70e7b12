/** Charges a consumer's late, waiting and dropped messages to the places that hold them up. */
import { periodsOfGroup } from '../../../../core/model/headline.ts';
import { SATURATED } from '../../../../core/model/presentation/system.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { sumOutages } from '../../../../core/model/work/outages.ts';
import { covers, isWell } from '../../../../core/model/work/state.ts';
import { tableGet } from '../../../../core/util/table.ts';
import { FAILURE_WEIGHT, isQueue, OUTAGE_SHARE, type Charge } from './charges.ts';
import type { Locator, RequestSite } from './locate.ts';
import { countInPeriod, findConsumerGroup, type Part, type Period } from './parts.ts';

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

export function chargeBacklog(part: Part, period: Period, locator: Locator): readonly Charge[] {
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
