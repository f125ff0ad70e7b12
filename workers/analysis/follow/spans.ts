/** Splits a unit's delay along its critical path: from its end, back to what each visit has waited for. */
import type { DelaySpan } from '../../core/contract/follow.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { findBusy, type Departure, type Trail, type UnitVisit } from './trail.ts';
import type { Outcome } from './units.ts';
import { isSameJson } from '../../core/util/canonical.ts';

export type NameOf = (node: string | null) => string;

/** An event of a path, with the one that it has waited for. */
export type Station = Pick<UnitVisit, 'event' | 'node' | 'arrival' | 'activity' | 'retriedAt'> & {
  readonly previous: Station | undefined;
};

/** A span that ends at `to`, and begins where the one before it ends. */
type Stretch = Omit<DelaySpan, 'duration'> & { readonly to: Nanoseconds };

/** The arrival at a frozen node that has not taken the unit up since. */
function findUnread(visits: readonly UnitVisit[]): UnitVisit | undefined {
  const last = new Map(visits.map((visit) => [visit.node, visit]));
  return [...last.values()].find(({ event }) => event.input.kind === 'wait');
}

export function findCriticalPath({ visits, roles }: Trail, { event, time }: Outcome): UnitVisit[] {
  const visitsToEnd = visits.filter((visit) =>
    event === null ? visit.event.time <= time : visit.event.event <= event,
  );
  const last = (event === null && (findBusy(visitsToEnd) ?? findUnread(visitsToEnd))) || visitsToEnd.at(-1);
  const path = [];
  for (let visit = last; visit; visit = visit.previous) path.push(visit);
  // An open unit that a node has dropped waits where it came from.
  const isDropped = event === null && last?.observations.some(({ key }) => roles[key] === 'obstacle');
  const sender = path.find(({ node, event: { input } }) => node !== last?.node && input.kind !== 'hop');
  return [...path.reverse(), ...(isDropped && sender ? [sender] : [])];
}

function stretchesInTransit(
  from: Station,
  { flight, to }: Departure,
  { event: { input, time } }: Station,
  nameOf: NameOf,
): Stretch[] {
  const where = `${nameOf(from.node)} → ${nameOf(flight?.to ?? to)}`;
  if (flight) {
    return [
      { where, kind: 'queue', to: flight.transmitStart },
      { where, kind: 'transmission', to: flight.transmitEnd },
      { where, kind: 'propagation', to: flight.arrive },
      { where, kind: 'wait', to: time },
    ];
  }
  // Inside a connection, only the times of the last segment are known.
  const { transmission = 0, propagation = 0 } = input.kind === 'receive' ? input : {};
  return [
    { where, kind: 'wait', to: time - propagation - transmission },
    { where, kind: 'transmission', to: time - propagation },
    { where, kind: 'propagation', to: time },
  ];
}

function kindOfWait({ event: { input, effects } }: Station): DelaySpan['kind'] {
  if (effects.some((effect) => effect.kind === 'send' && effect.again)) return 'retry';
  return input.kind === 'timer' ? 'timer' : 'wait';
}

function stretchesTo(visit: Station, nameOf: NameOf): Stretch[] {
  const { previous, arrival, event, retriedAt } = visit;
  if (!previous) return [{ where: nameOf(visit.node), kind: 'wait', to: event.time }];
  if (arrival) {
    const inTransit = stretchesInTransit(previous, arrival, visit, nameOf);
    return inTransit.map((each) => ({ ...each, to: Math.min(each.to, event.time) }));
  }
  if (previous.activity) return [{ where: nameOf(previous.node), kind: previous.activity, to: event.time }];
  const { node, process, input } = event;
  const retry = typeof retriedAt === 'string' && { retriedAt: nameOf(retriedAt) };
  const timer = input.kind === 'timer' && { timer: { node, process, timer: input.timer }, ...retry };
  return [{ where: nameOf(node ?? previous.node), kind: kindOfWait(visit), to: event.time, ...timer }];
}

export function listSpans(
  path: readonly Station[],
  { since, time }: Pick<Outcome, 'since' | 'time'>,
  nameOf: NameOf,
): DelaySpan[] {
  // After a loss, it is the sender that waits.
  const last = path.findLast(({ event }) => event.input.kind !== 'drop');
  const rest: Stretch = { where: nameOf(last?.node ?? null), kind: last?.activity ?? 'wait', to: time };
  const spans: DelaySpan[] = [];
  let from = since;
  for (const { to, ...span } of [...path.flatMap((visit) => stretchesTo(visit, nameOf)), rest]) {
    if (to <= from) continue;
    const isSame = isSameJson({ ...spans.at(-1), duration: 0 }, { ...span, duration: 0 });
    const same = isSame ? spans.pop() : undefined;
    spans.push({ ...span, duration: (same?.duration ?? 0) + to - from });
    from = to;
  }
  return spans;
}
