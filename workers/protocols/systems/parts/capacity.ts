/** How busy a system is, by the utilisation law: requests a second × time of work ÷ workers. Retries are not counted. */
import { countWorkers } from './services.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { LinkSpec } from '../../../core/model/topology.ts';
import { sum } from '../../../core/util/list.ts';
import { isBroker, slotsOf } from './brokers.ts';
import {
  callersOf,
  endOf,
  endsOf,
  groupOf,
  instancesOf,
  isReplicated,
  numberOf,
  settingOf,
  shareOf,
  type Part,
} from './part.ts';

/** Whether a part's traffic, or the time that it holds a worker, is known only after a run. */
function needsRun(parts: readonly Part[], part: Part): boolean {
  const { is, calls = [], publishes = [], consumes = [] } = part;
  const sharesGroup = parts.some(
    (other) => other !== part && other.consumes?.length && groupOf(other) === groupOf(part),
  );
  return (
    (calls.length > 0 && (is === 'cache' || settingOf(part, 'blocking') === true)) ||
    part.endpoints !== undefined ||
    Boolean(part.isUpdated || settingOf(part, 'perConnection')) ||
    ['curve', 'trace', 'autoscaling'].some((name) => name in part.settings) ||
    ['users', 'hedge', 'pool', 'cores'].some((name) => numberOf(part, name) > 0) ||
    numberOf(part, 'shards') > 1 ||
    parts.filter(isBroker).length > 1 ||
    settingOf(part, 'readFrom') === 'replicas' ||
    (isReplicated(part) && settingOf(part, 'replication') !== 'asynchronous') ||
    [...publishes, ...consumes].some((arrow) => endOf(arrow).topic !== null) ||
    (consumes.length > 0 && (publishes.length > 0 || sharesGroup))
  );
}

/** The calls to a part that one request of its caller makes. */
function callsPerRequest(parts: readonly Part[], caller: Part, part: Part): number {
  const instances = instancesOf(part).length;
  if (caller.is === 'balancer') return instances / endsOf(parts, caller, 'calls').flatMap(instancesOf).length;
  const arrows = sum((caller.calls ?? []).map((name, at) => (name === part.name ? shareOf(caller, at) : 0)));
  return arrows * (part.is === 'database' ? 1 : Math.min(instances, numberOf(caller, 'fanOut') || 1));
}

/** Requests a second at each part. Null where messages come back to their publisher. */
function ratesOf(parts: readonly Part[]): ReadonlyMap<Part, number> | null {
  const rates = new Map<Part, number>();
  const rateOf = (part: Part): number => {
    if (rates.has(part)) return rates.get(part)!;
    rates.set(part, Number.NaN);
    const callers = callersOf(parts, part);
    const publishers = part.consumes?.length ? parts.filter(({ publishes }) => publishes?.length) : [];
    const rate =
      (part.is === 'clients' ? numberOf(part, 'rate') * numberOf(part, 'scale') : 0) +
      sum(callers.map((caller) => rateOf(caller) * callsPerRequest(parts, caller, part))) +
      sum(publishers.map((publisher) => rateOf(publisher) * publisher.publishes!.length));
    rates.set(part, rate);
    return rate;
  };
  return parts.map(rateOf).some(Number.isNaN) ? null : rates;
}

function workersOf(parts: readonly Part[], part: Part): number {
  return part.is === 'database' ? countWorkers(part) : instancesOf(part).length * slotsOf(parts, part);
}

/** The mean round trip between a caller and a database's primary; NaN where routers lie between them. */
function roundTripOf(caller: Part, database: Part, links: readonly LinkSpec[]): number {
  const [callers, primary] = [instancesOf(caller), instancesOf(database)[0]!];
  const between = links.filter(({ ends }) => ends.includes(primary) && ends.some((end) => callers.includes(end)));
  return (
    sum(between.flatMap(({ directions }) => directions.map(({ latency, jitter }) => latency + jitter / 2))) /
    between.length
  );
}

/** The utilisation of the busiest part; null if it cannot be computed, or no part does any work. */
export function bottleneckLoad(parts: readonly Part[], links: readonly LinkSpec[]): number | null {
  const rates = parts.some((part) => needsRun(parts, part)) ? null : ratesOf(parts);
  if (!rates) return null;
  const working = parts.filter(({ is }) => is === 'service' || is === 'cache' || is === 'database');
  // A connection is held for the round trip too.
  const heldOf = (part: Part): number =>
    sum(
      parts
        .filter((caller) => part.is === 'database' && endsOf(parts, caller, 'calls').includes(part))
        .map((caller) => rates.get(caller)! * callsPerRequest(parts, caller, part) * roundTripOf(caller, part, links)),
    );
  const loads = working.map(
    (part) => (rates.get(part)! * numberOf(part, 'work') + heldOf(part)) / SECOND / workersOf(parts, part),
  );
  return Math.max(0, ...loads) || null;
}
