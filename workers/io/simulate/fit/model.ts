/** The parts of a trace. Its spans say which request has caused which call, so each endpoint is fitted by itself. */
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Call } from '../calls.ts';
import { distinct, type LatencyOf } from '../messages.ts';
import { assignEndpoints, fitEndpoints, fitWork } from './endpoints.ts';
import { listVisits, type Visit } from './visits.ts';
import { inferWorkers } from './workers.ts';

const INSTANCES_MAX = 20;

export class TraceModel {
  /** For each part, what is known of its workers. */
  readonly workers: JsonObject[] = [];
  readonly #visits: ReadonlyMap<NodeId, readonly Visit[]>;
  readonly #endpoints: ReadonlyMap<Call, string>;
  readonly #nameOf: (host: NodeId) => string;

  constructor(calls: readonly Call[], latencyOf: LatencyOf, nameOf: (host: NodeId) => string) {
    this.#visits = listVisits(calls, latencyOf);
    const withEndpoints = [...this.#visits.values()].filter((visits) => findKind(visits) !== 'cache');
    this.#endpoints = new Map(withEndpoints.flatMap((visits) => [...assignEndpoints(visits)]));
    this.#nameOf = nameOf;
  }

  /** `PART/ENDPOINT`, or a cache's name. */
  readonly nameCall = (call: Call): string => [this.#nameOf(call.to), this.#endpoints.get(call) ?? []].flat().join('/');

  /** @param publishes the topics that get a message for each request */
  fitServer(host: NodeId, publishes: readonly string[]): JsonObject | undefined {
    const visits = this.#visits.get(host);
    if (!visits) return undefined;
    const is = publishes.length > 0 ? 'service' : findKind(visits);
    const { count, isInferred, isBlocking, waits } = inferWorkers(visits);
    const [setting, workers] = [
      is === 'database' ? 'connections' : 'workers',
      isInferred ? count : Math.min(100_000, Math.max(4, 2 * count)),
    ];
    this.workers.push({
      name: `${this.#nameOf(host)}.${setting}`,
      value: workers,
      ...(!isInferred && { atLeast: count }),
    });
    const instances = Math.min(INSTANCES_MAX, distinct(visits.map(({ instance }) => instance)).length);
    const last = publishes.map((publish) => ({ publish }));
    return {
      is,
      ...(instances > 1 && is === 'service' && { count: instances }),
      [setting]: workers,
      ...(isBlocking && { blocking: true }),
      ...(is === 'cache'
        ? fitWork(visits, waits)
        : { endpoints: fitEndpoints(visits, waits, this.#endpoints, this.nameCall, last) }),
    };
  }
}

/** A store calls nobody. */
function findKind(visits: readonly Visit[]): Call['kind'] {
  return visits.every(({ call, made }) => call.arrow === 'calls' && made.length === 0)
    ? visits[0]!.call.kind
    : 'service';
}
