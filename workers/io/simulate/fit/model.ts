/** The parts of a recording. Spans say which request has caused which call, so each endpoint is fitted by itself. */
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Call } from '../calls.ts';
import { grouped, sum, type LatencyOf } from '../messages.ts';
import type { Sample } from './check.ts';
import { assignEndpoints, fitEndpoints, fitWork } from './endpoints.ts';
import { countInstances, inferBalancer } from './instances.ts';
import { listUnanswered, listVisits, type Visit } from './visits.ts';
import { inferPool, inferWorkers, type Waits, type Workers } from './workers.ts';

/** Hosts and balancers together; a system may have a few more parts. */
const PARTS_MAX = 95;
const WORKERS_MAX = 100_000;

/** A consumer that takes one message after the other. */
const SERIAL: Workers = { count: 1, isInferred: true, isBlocking: true, waits: new Map(), waitsBefore: new Map() };

const UNKNOWN: Workers = { ...SERIAL, isInferred: false, isBlocking: false };

export const balancerBefore = (host: NodeId): NodeId => `${host}-lb`;

export class TraceModel {
  /** For each part, what is known of its workers. */
  readonly workers: JsonObject[] = [];
  /** By the host whose requests they spread. */
  readonly balancers = new Map<NodeId, JsonObject>();
  /** The calls that the callee has not answered, by the part. */
  readonly unanswered: JsonObject[] = [];
  /** The visits without those. */
  readonly #answered = new Map<NodeId, readonly Visit[]>();
  readonly #visits: ReadonlyMap<NodeId, readonly Visit[]>;
  readonly #endpoints: ReadonlyMap<Call, string>;
  readonly #nameOf: (host: NodeId) => string;
  readonly #workers = new Map<NodeId, Workers>();
  /** The size of a caller's pool of connections, where queries have visibly waited for one. */
  readonly #pools = new Map<NodeId, { readonly size: number; readonly database: NodeId }>();
  /** A wait before the callee's span is no work of the caller. */
  readonly #queued = new Map<Call, Nanoseconds>();

  constructor(calls: readonly Call[], latencyOf: LatencyOf, nameOf: (host: NodeId) => string) {
    this.#visits = listVisits(calls, latencyOf);
    const withEndpoints = [...this.#visits.values()].filter((visits) => findKind(visits) !== 'cache');
    this.#endpoints = new Map(withEndpoints.flatMap((visits) => [...assignEndpoints(visits)]));
    this.#nameOf = nameOf;
    const hosts = new Set(calls.flatMap(({ from, to }) => [from, to]));
    for (const [host, all] of this.#visits) {
      const unanswered = new Set(listUnanswered(all));
      const visits = all.filter((visit) => !unanswered.has(visit));
      if (unanswered.size > 0) this.unanswered.push({ name: nameOf(host), count: unanswered.size, of: all.length });
      this.#answered.set(host, visits);
    }
    // A caller's pools show in the visits of its databases, which may come after it.
    for (const [host, visits] of this.#answered) {
      const isSerial = visits.every(({ call }) => call.isSerial);
      const workers = visits.length === 0 ? UNKNOWN : isSerial ? SERIAL : inferWorkers(visits);
      this.#workers.set(host, workers);
      this.#noteQueued(workers.waitsBefore);
      this.#inferPools(host, visits);
      const balancer = findKind(this.#visits.get(host)!) === 'service' && inferBalancer(visits);
      if (balancer && hosts.size + this.balancers.size < PARTS_MAX && !hosts.has(balancerBefore(host))) {
        this.balancers.set(host, { ...balancer, calls: nameOf(host) });
      }
    }
  }

  #noteQueued(waits: Waits): void {
    for (const [{ call }, wait] of waits) this.#queued.set(call, wait);
  }

  /** Each instance of a caller has a pool of its own. */
  #inferPools(caller: NodeId, visits: readonly Visit[]): void {
    const instanceOf = new Map(visits.flatMap(({ made, instance }) => made.map((call) => [call, instance] as const)));
    for (const [database, all] of this.#answered) {
      const queries = all.filter(({ call }) => instanceOf.has(call));
      if (queries.length === 0 || findKind(all) !== 'database') continue;
      const pool = inferPool([...grouped(queries, ({ call }) => instanceOf.get(call)).values()]);
      if (!pool) continue;
      this.#pools.set(caller, { size: pool.count, database });
      this.#noteQueued(pool.waitsBefore);
    }
  }

  /** The calls to endpoints, without the time that the model counts as their callers' own. */
  listSamples(): readonly Sample[] {
    return [...this.#visits.values()].flat().flatMap(({ call, before }) => {
      const endpoint = this.#nameEndpoint(call, call.to);
      if (call.arrow !== 'calls' || !endpoint.includes('/')) return [];
      const latency = (call.latency ?? 0) + (call.span?.waited ?? 0) - before + (this.#queued.get(call) ?? 0);
      return { endpoint, latency, failed: call.failed === true };
    });
  }

  /** The host that a call goes to first. */
  readonly enter = (host: NodeId): NodeId => (this.balancers.has(host) ? balancerBefore(host) : host);

  /** `PART/ENDPOINT`, or a cache's name. */
  #nameEndpoint(call: Call, host: NodeId): string {
    return [this.#nameOf(host), this.#endpoints.get(call) ?? []].flat().join('/');
  }

  readonly nameCall = (call: Call): string => this.#nameEndpoint(call, this.enter(call.to));

  /** Where no limit shows, an instance gets twice what it needs at least. A database has room for its callers' pools. */
  #fitWorkers(host: NodeId, is: Call['kind']): JsonObject {
    const { count, isBlocking, ...known } = this.#workers.get(host)!;
    const pooled = [...this.#pools].flatMap(([caller, { size, database }]) =>
      database === host ? size * countInstances(this.#answered.get(caller)!) : [],
    );
    // The limit that shows at a database is that of its callers' pools.
    const isInferred = known.isInferred && pooled.length === 0;
    const setting = is === 'database' ? 'connections' : 'workers';
    const needed = count + countHeld(listUnanswered(this.#visits.get(host)!));
    const value = Math.max(sum(pooled), isInferred ? count : Math.min(WORKERS_MAX, Math.max(4, 2 * needed)));
    const atLeast = !isInferred && { atLeast: Math.max(count, sum(pooled)) };
    const overloaded = isInferred && known.isOverloaded === true && { overloaded: true };
    this.workers.push({ name: `${this.#nameOf(host)}.${setting}`, value, ...atLeast, ...overloaded });
    const pool = this.#pools.get(host)?.size;
    if (pool) this.workers.push({ name: `${this.#nameOf(host)}.pool`, value: pool });
    return { [setting]: value, ...(isBlocking && { blocking: true }), ...(pool && { pool }) };
  }

  /** @param publishes the topics that get a message for each request */
  fitServer(host: NodeId, publishes: readonly string[]): JsonObject | undefined {
    const visits = this.#visits.get(host);
    if (!visits) return undefined;
    const is = publishes.length > 0 ? 'service' : findKind(visits);
    const { waits, tails } = this.#workers.get(host)!;
    const waitOf = (visit: Visit): Nanoseconds =>
      (waits.get(visit) ?? 0) + sum(visit.made.map((call) => this.#queued.get(call) ?? 0));
    const count = countInstances(this.#answered.get(host)!);
    const last = publishes.map((publish) => ({ publish }));
    return {
      is,
      ...(count > 1 && is === 'service' && { count }),
      ...this.#fitWorkers(host, is),
      ...(is === 'cache'
        ? fitWork(visits, waitOf)
        : { endpoints: fitEndpoints(visits, { waitOf, tails }, this.#endpoints, this.nameCall, last) }),
    };
  }
}

/** In the model an unanswered call holds a worker until it fails: so many on average, by Little's law. */
function countHeld(visits: readonly Visit[]): number {
  if (visits.length === 0) return 0;
  return Math.round(sum(visits.map(({ own }) => own)) / Math.max(1, visits.at(-1)!.end - visits[0]!.start));
}

/** A store calls nobody. */
function findKind(visits: readonly Visit[]): Call['kind'] {
  return visits.every(({ call, made }) => call.arrow === 'calls' && made.length === 0)
    ? visits[0]!.call.kind
    : 'service';
}
