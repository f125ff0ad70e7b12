/**
 * How many workers an instance has, and how much of a span is waiting for one. With n workers in the order of arrival, a
 * request cannot begin before a worker is free. The n under which every request can have begun in time, and the times
 * that are left for work scatter less than the spans do, is the instance's.
 */
import type { Nanoseconds } from '../../../core/model/time.ts';
import { grouped, mean, sum } from '../messages.ts';
import type { Visit } from './visits.ts';

export type Workers = {
  /** The number, or where no limit shows, the most requests that one instance was working on at once. */
  readonly count: number;
  readonly isInferred: boolean;
  readonly isBlocking: boolean;
  readonly waits: ReadonlyMap<Visit, Nanoseconds>;
};

const TRIED_MAX = 256;
/** A request may seem to begin this share of a usual time too early, because clocks round. */
const TOLERANCE = 0.05;

const releaseOf = ({ start, lead, end }: Visit, isBlocking: boolean): Nanoseconds => (isBlocking ? end : start + lead);

function countMostAtOnce(visits: readonly Visit[], isBlocking: boolean): number {
  const steps = visits.flatMap((visit) => [[visit.start, 1] as const, [releaseOf(visit, isBlocking), -1] as const]);
  let [now, most] = [0, 1];
  for (const [, step] of steps.toSorted(([a, up], [b, down]) => a - b || up - down)) {
    most = Math.max(most, (now += step));
  }
  return most;
}

/** @returns the waits of those that had to wait; null if a request has ended before it could have begun */
function waitsWith(instances: readonly (readonly Visit[])[], count: number, isBlocking: boolean, slack: Nanoseconds) {
  const waits = new Map<Visit, Nanoseconds>();
  for (const visits of instances) {
    const freeAt = Array.from({ length: count }, () => -Infinity);
    for (const visit of visits) {
      const first = Math.min(...freeAt);
      if (first - visit.start > visit.lead + slack) return null;
      if (first > visit.start) waits.set(visit, Math.min(visit.lead, first - visit.start));
      freeAt[freeAt.indexOf(first)] = releaseOf(visit, isBlocking);
    }
  }
  return waits;
}

/** How far those that waited lie from the usual time of their endpoint, without their waits ÷ with them. */
function scatterLeft(visits: readonly Visit[], waits: ReadonlyMap<Visit, Nanoseconds>): number {
  const unhindered = grouped(
    visits.filter((visit) => !waits.has(visit)),
    ({ call }) => call.span?.endpoint,
  );
  const usual = new Map([...unhindered].map(([endpoint, own]) => [endpoint, mean(own.map(({ lead }) => lead))!]));
  const squares = (share: number): number =>
    sum(
      [...waits].map(
        ([{ lead, call }, wait]) => (lead - share * wait - (usual.get(call.span?.endpoint) ?? lead - wait)) ** 2,
      ),
    );
  return squares(1) / Math.max(1, squares(0));
}

export function inferWorkers(visits: readonly Visit[]): Workers {
  const instances = [...grouped(visits, ({ instance }) => instance).values()];
  const slack = TOLERANCE * mean(visits.map(({ lead }) => lead))!;
  const mostAtOnce = (isBlocking: boolean): number =>
    Math.max(...instances.map((own) => countMostAtOnce(own, isBlocking)));
  const manners = visits.some(({ made }) => made.length > 0) ? [false, true] : [false];
  const found = manners.flatMap((isBlocking) => {
    const most = Math.min(TRIED_MAX, mostAtOnce(isBlocking));
    for (let count = 1; count < most; count++) {
      const waits = waitsWith(instances, count, isBlocking, slack);
      if (!waits) continue;
      const left = scatterLeft(visits, waits);
      // Few requests must fit very well. That many fit at all is no chance.
      if (left < (waits.size >= 8 ? 0.95 : waits.size >= 3 ? 0.1 : 0)) return [{ count, isBlocking, waits, left }];
    }
    return [];
  });
  const [best] = found.toSorted((a, b) => a.left - b.left);
  return best
    ? { ...best, isInferred: true }
    : { count: mostAtOnce(false), isInferred: false, isBlocking: false, waits: new Map() };
}
