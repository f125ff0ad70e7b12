/** How many instances a service has, and how requests are spread over them. */
import type { JsonObject } from '../../../core/util/json.ts';
import { distinct, grouped } from '../messages.ts';
import { endOfCall, type Visit } from './visits.ts';

const INSTANCES_MAX = 20;
/** Fewer requests for each instance show neither a policy nor that an instance has gone. */
const REQUESTS_MIN = 15;
/** The share of choices that must follow a policy. Simultaneous requests may be recorded out of order. */
const FOLLOWED = 0.85;

/** HTTP checks, the default, would take busy instances out, and no recording has shown that. */
export const BALANCER = { is: 'balancer', healthCheck: 'tcp' };

const listInstances = (visits: readonly Visit[]): readonly number[] => distinct(visits.map(({ instance }) => instance));

const areEnough = (visits: readonly Visit[]): boolean => visits.length >= REQUESTS_MIN * listInstances(visits).length;

/** Instances that replace each other, as in a deployment, count once. */
export function countInstances(visits: readonly Visit[]): number {
  const lives = [...grouped(visits, ({ instance }) => instance).values()];
  const countAlive = (time: number): number =>
    lives.filter((own) => own[0]!.start <= time && time <= own.at(-1)!.end).length;
  const count = areEnough(visits) ? Math.max(1, ...lives.map(([first]) => countAlive(first!.start))) : lives.length;
  return Math.min(INSTANCES_MAX, count);
}

function isRoundRobin(visits: readonly Visit[], count: number): boolean {
  const repeated = visits.slice(count).filter(({ instance }, at) => instance === visits[at]!.instance);
  return repeated.length > FOLLOWED * (visits.length - count);
}

function isLeastConnections(visits: readonly Visit[]): boolean {
  const open = new Map(listInstances(visits).map((instance): [number, number[]] => [instance, []]));
  let [choices, followed] = [0, 0];
  for (const { call, instance } of visits) {
    for (const [other, ends] of open) {
      const later = ends.filter((end) => end > call.time);
      open.set(other, later);
    }
    const counts = [...open.values()].map(({ length }) => length);
    if (Math.min(...counts) < Math.max(...counts)) {
      choices += 1;
      if (open.get(instance)!.length === Math.min(...counts)) followed += 1;
    }
    open.get(instance)!.push(endOfCall(call));
  }
  return choices >= REQUESTS_MIN && followed > FOLLOWED * choices;
}

/**
 * Whatever spreads the requests writes no spans, but its policy decides how long they queue. That it tries another
 * instance where one refuses or resets the connection is assumed: nginx does.
 * @returns the settings of a balancer; null for one instance, or too few requests
 */
export function inferBalancer(visits: readonly Visit[]): JsonObject | null {
  const requests = visits.filter(({ call }) => call.arrow === 'calls').toSorted((a, b) => a.call.time - b.call.time);
  const count = countInstances(requests);
  if (count < 2 || !areEnough(requests)) return null;
  const other = isLeastConnections(requests) ? 'least-connections' : 'random';
  const policy = isRoundRobin(requests, count) ? 'round-robin' : other;
  return {
    ...BALANCER,
    policy,
    retries: 1,
    retryOn: ['refused', 'reset'],
    retryAt: 'untried',
    retryBudget: 0,
    retriesMax: 0,
  };
}
