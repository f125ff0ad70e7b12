/** The latency of a request that never queues, computed from the service times in the scenario. */
import type { Statistic } from '../../../../core/model/headline.ts';
import { longestRoundTrip, type Scenario } from '../../../../core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { keyOf } from '../../../shared/folds/headline.ts';
import { meanOfPercentiles, timeAtShare } from '../../../shared/measured-times.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { slowVariate } from '../../../shared/variates.ts';
import { groupOfCall, isAsync, listSteps } from '../endpoints.ts';
import { serviceSettings } from '../settings.ts';
import type { Config, EndpointStep, Target } from '../state.ts';

const longest = (times: readonly Nanoseconds[]): Nanoseconds => times.reduce((most, time) => Math.max(most, time), 0);

function slowWork({ distribution, shape }: Config, { work = 0, percentiles = [] }: EndpointStep): Nanoseconds {
  return percentiles.length > 0 ? timeAtShare(percentiles, 0.99) : slowVariate(distribution, work, shape);
}

function meanWork(_config: Config, { work = 0, percentiles = [] }: EndpointStep): Nanoseconds {
  return percentiles.length > 0 ? meanOfPercentiles(percentiles) : work;
}

/** Each step's work and the round trips, summed along the calls that are awaited. */
class UnloadedTimes {
  readonly #configs: ReadonlyMap<NodeId, Config>;
  readonly #links = new Map<string, Scenario['topology']['links'][number]>();
  readonly #longestRoundTrip: Nanoseconds;
  readonly #known = new Map<string, Nanoseconds>();
  readonly #workOf: typeof slowWork;

  constructor(scenario: Scenario, statistic: Statistic) {
    this.#workOf = statistic === 'mean' ? meanWork : slowWork;
    this.#configs = configsOf(scenario, 'service', serviceSettings);
    for (const link of scenario.topology.links) this.#links.set(keyOf(...link.ends.toSorted()), link);
    this.#longestRoundTrip = longestRoundTrip(scenario);
  }

  ofGroup(group: string): Nanoseconds {
    const all = [...this.#configs];
    const calls = all.flatMap(([node, config]) =>
      config.calls.filter((call) => groupOfCall(config, call) === group).map((call) => this.#ofCall(node, call)),
    );
    if (calls.length > 0 || group === '') return longest(calls);
    const own = all.filter(([node, { part }]) => (part || node) === group);
    const nodes = own.length > 0 ? own : all.filter(([, { consumes }]) => consumes);
    const names = ({ endpoints }: Config): string[] => ['', ...endpoints.map(({ name }) => name)];
    return longest(nodes.flatMap(([node, config]) => names(config).map((name) => this.#atNode(node, name))));
  }

  #atNode(node: NodeId, endpoint: string): Nanoseconds {
    const config = this.#configs.get(node);
    const key = keyOf(node, endpoint);
    if (!config || this.#known.has(key)) return this.#known.get(key) ?? 0;
    // A scenario in the full form may have calls that go in a circle.
    this.#known.set(key, 0);
    const time = config.balancers.includes(node)
      ? this.#ofCall(node, { nodes: config.servers, endpoint })
      : listSteps(config, endpoint).reduce((sum, step) => sum + this.#ofStep(node, config, step), 0);
    this.#known.set(key, time);
    return time;
  }

  #ofStep(node: NodeId, config: Config, step: EndpointStep): Nanoseconds {
    const withFallback = (place: number): Nanoseconds => {
      const call = config.calls[place];
      if (!call || isAsync(config, call)) return 0;
      const { otherwise = place } = call;
      return this.#ofCall(node, call) + (otherwise > place ? withFallback(otherwise) : 0);
    };
    return (
      (config.clients.includes(node) ? 0 : this.#workOf(config, step)) + longest((step.calls ?? []).map(withFallback))
    );
  }

  #ofCall(from: NodeId, { nodes, endpoint = '' }: Pick<Target, 'nodes' | 'endpoint'>): Nanoseconds {
    return longest(nodes.map((to) => this.#roundTrip(from, to) + this.#atNode(to, endpoint)));
  }

  #roundTrip(from: NodeId, to: NodeId): Nanoseconds {
    const directions = this.#links.get(keyOf(...[from, to].toSorted()))?.directions;
    if (!directions) return this.#longestRoundTrip;
    const bits = 8 * (this.#configs.get(to)?.responseBytes ?? 0);
    const sending = longest(directions.map(({ bandwidth }) => (bandwidth ? (bits * SECOND) / bandwidth : 0)));
    return directions.reduce((sum, { latency, jitter }) => sum + latency + jitter, sending);
  }
}

/** Each seek makes a new kernel, which asks again. */
const known = new WeakMap<Scenario, Map<string, Nanoseconds>>();

/** @param group a part, an endpoint or an async callee; any other name means the slowest consumer */
export function unloadedTime(scenario: Scenario, group: string, statistic: Statistic = 'p99'): Nanoseconds {
  const times = known.get(scenario) ?? known.set(scenario, new Map()).get(scenario)!;
  const key = keyOf(group, statistic);
  if (!times.has(key)) times.set(key, Math.round(new UnloadedTimes(scenario, statistic).ofGroup(group)));
  return times.get(key)!;
}
