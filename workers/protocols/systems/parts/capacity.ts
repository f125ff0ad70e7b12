/** How busy a system is, by the utilisation law: requests a second × time of work ÷ workers. Retries are not counted. */
import { SECOND } from '../../../core/model/time.ts';
import { slotsOf } from './brokers.ts';
import { endOf, endsOf, groupOf, instancesOf, numberOf, settingOf, type Part } from './part.ts';

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Whether a part's traffic, or the time that it holds a worker, is known only after a run. */
function needsRun(parts: readonly Part[], part: Part): boolean {
  const { is, calls = [], publishes = [], consumes = [] } = part;
  const sharesGroup = parts.some(
    (other) => other !== part && other.consumes?.length && groupOf(other) === groupOf(part),
  );
  return (
    (calls.length > 0 && (is === 'cache' || settingOf(part, 'blocking') === true)) ||
    settingOf(part, 'readFrom') === 'replicas' ||
    [...publishes, ...consumes].some((arrow) => endOf(arrow).topic !== null) ||
    (consumes.length > 0 && (publishes.length > 0 || sharesGroup))
  );
}

/** The calls to a part that one request of its caller makes. */
function callsPerRequest(parts: readonly Part[], caller: Part, part: Part): number {
  const instances = instancesOf(part).length;
  if (caller.is === 'balancer') return instances / endsOf(parts, caller, 'calls').flatMap(instancesOf).length;
  const arrows = (caller.calls ?? []).filter((name) => name === part.name).length;
  return arrows * (part.is === 'database' ? 1 : Math.min(instances, numberOf(caller, 'fanOut') || 1));
}

/** Requests a second at each part. Null where messages come back to their publisher. */
function ratesOf(parts: readonly Part[]): ReadonlyMap<Part, number> | null {
  const rates = new Map<Part, number>();
  const rateOf = (part: Part): number => {
    if (rates.has(part)) return rates.get(part)!;
    rates.set(part, Number.NaN);
    const callers = parts.filter((other) => endsOf(parts, other, 'calls').includes(part));
    const publishers = part.consumes?.length ? parts.filter(({ publishes }) => publishes?.length) : [];
    const rate =
      (part.is === 'clients' ? numberOf(part, 'rate') : 0) +
      sum(callers.map((caller) => rateOf(caller) * callsPerRequest(parts, caller, part))) +
      sum(publishers.map((publisher) => rateOf(publisher) * publisher.publishes!.length));
    rates.set(part, rate);
    return rate;
  };
  return parts.map(rateOf).some(Number.isNaN) ? null : rates;
}

function workersOf(parts: readonly Part[], part: Part): number {
  return part.is === 'database' ? numberOf(part, 'connections') : instancesOf(part).length * slotsOf(parts, part);
}

/** The utilisation of the busiest part; null where it cannot be computed, or nobody works. */
export function bottleneckLoad(parts: readonly Part[]): number | null {
  const rates = parts.some((part) => needsRun(parts, part)) ? null : ratesOf(parts);
  if (!rates) return null;
  const working = parts.filter(({ is }) => is === 'service' || is === 'cache' || is === 'database');
  const loads = working.map((part) => (rates.get(part)! * numberOf(part, 'work')) / SECOND / workersOf(parts, part));
  return Math.max(0, ...loads) || null;
}
