/** The steps of an endpoint. `work`, `calls`, `parallel` and `publishes` are shorthand for a sole endpoint. */
import { getOrInsert } from '../../../core/util/map.ts';
import type { Config, Endpoint, EndpointStep, Target } from './state.ts';

/** A configuration never changes, so its endpoints are worked out once. */
const known = new WeakMap<Config, readonly Endpoint[]>();

function writtenShort({
  work,
  percentiles,
  calls,
  parallel,
  async,
  publishes,
  publishBrokers,
  broker,
}: Config): Endpoint {
  const places = [...calls.keys()];
  const calling = parallel || async ? [{ calls: places }] : places.map((place) => ({ calls: [place] }));
  return {
    name: '',
    steps: [
      { work, percentiles },
      ...calling,
      ...publishes.map((publish, at) => ({ publish, broker: publishBrokers[at] ?? broker })),
    ],
  };
}

/** Every endpoint begins with a work step, even of zero duration, because a request needs a worker to start. */
function beginningWithWork(endpoint: Endpoint): Endpoint {
  return endpoint.steps[0]?.work === undefined ? { ...endpoint, steps: [{ work: 0 }, ...endpoint.steps] } : endpoint;
}

export function listEndpoints(config: Config): readonly Endpoint[] {
  return getOrInsert(known, config, () =>
    config.endpoints.length === 0 ? [writtenShort(config)] : config.endpoints.map(beginningWithWork),
  );
}

/** A request that names no endpoint of this part takes the first. */
export function listSteps(config: Config, endpoint: string): readonly EndpointStep[] {
  const endpoints = listEndpoints(config);
  return ((endpoint !== '' && endpoints.find(({ name }) => name === endpoint)) || endpoints[0]!).steps;
}

export function isAsync(config: Config, call: Target): boolean {
  return call.async ?? config.async;
}

export const isToDatabase = ({ route }: Target): boolean => route === 'primary' || route === 'replicas';

/** The group in which a call is counted, if any: its endpoint, or the callee if nobody waits for the call. */
export function groupOfCall(config: Config, call: Target): string | undefined {
  return call.group ?? (isAsync(config, call) ? call.part : undefined);
}
