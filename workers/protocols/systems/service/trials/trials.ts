/** How a search for weak spots slows a part down, and starts a system warm. */
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { PilotRun, Start, Trials } from '../../../../core/model/trials.ts';
import { objectIn, type JsonObject } from '../../../../core/util/json.ts';
import { countFirst } from '../../../shared/requests/autoscaler.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { CACHE_GET } from '../cache.ts';
import { workingInstances } from '../load/parts.ts';
import { serviceSettings } from '../settings.ts';
import type { Config, EndpointStep } from '../state.ts';
import { listPathsToCache } from './paths-to-cache.ts';

function withLongerWork(step: EndpointStep, factor: number): EndpointStep {
  const { work, percentiles } = step;
  return {
    ...step,
    ...(work !== undefined && { work: factor * work }),
    ...(percentiles && { percentiles: percentiles.map(({ share, time }) => ({ share, time: factor * time })) }),
  };
}

function slowDown(config: Config, node: NodeId, factor: number): JsonObject | null {
  const { clients, balancers, instances, work, percentiles, endpoints } = config;
  if (clients.includes(node) || balancers.includes(node) || instances.length > 0) return null;
  if (endpoints.length === 0) return withLongerWork({ work, ...(percentiles.length > 0 && { percentiles }) }, factor);
  return {
    endpoints: endpoints.map((each) => ({ ...each, steps: each.steps.map((step) => withLongerWork(step, factor)) })),
  };
}

function peakRate({ users, think, curve, rate }: Config): number {
  if (users > 0) return (users * SECOND) / think;
  return curve.length === 0 ? rate : Math.max(...curve.map((point) => point.rate));
}

/** A part's requests a second in the pilot run, and the number of instances that they kept busy. */
function loadOf(part: string, pilot: PilotRun | null) {
  const load = pilot?.parts.find(({ name }) => name === part);
  return (
    load && { rate: ((load.done + load.failed) * SECOND) / pilot!.length, busy: load.instances * load.utilisation }
  );
}

/** The pilot run has all instances, so that none is overloaded and hides a part of the demand. */
function sizeAutoscaler(rules: NonNullable<Config['autoscaling']>, part: string, pilot: PilotRun | null): JsonObject {
  const load = loadOf(part, pilot);
  const needed = load ? Math.ceil((rules.isRate ? load.rate : load.busy) / rules.target) : rules.max;
  return { autoscaling: { ...rules, initial: countFirst({ ...rules, initial: needed }) } };
}

/** A cache's requests also include those that store a key. */
function readRate(caches: readonly NodeId[], { worldView, length }: PilotRun): number {
  return workingInstances(worldView, caches).reduce(
    (sum, { cache }) => sum + ((cache.hits + cache.misses) * SECOND) / length,
    0,
  );
}

/** The requests that each part of clients or consumers sends to a cache. Only their proportions are right. */
function listRequests(cache: string, configs: ReadonlyMap<NodeId, Config>, pilot: PilotRun | null): Config['prefill'] {
  const origins = [...configs].filter(([node, { clients, consumes }]) => consumes || clients.includes(node));
  const byPart = new Map(origins.map(([node, { part }]) => [part, node]));
  const producer = origins.find(([, { consumes }]) => !consumes)?.[1];
  return [...byPart].flatMap(([part, node]) => {
    const config = configs.get(node)!;
    const hasOwnRate = !config.consumes && config.users === 0 && config.trace.length === 0;
    const rate = hasOwnRate ? peakRate(config) : (loadOf(part, pilot)?.rate ?? 1);
    // A message is a write, and may keep the key of its producer.
    const [writes, keyed] = config.consumes ? [1, config.keys > 0 ? config : producer] : [config.writes, config];
    return listPathsToCache(cache, node, configs).flatMap(({ share, sets }) => {
      const [prefix, { keys = 0, skew = 0 } = {}] = sets.keys === undefined ? ['user', keyed] : ['key', sets];
      return keys > 0 ? { prefix, keys, skew, rate: share * rate, writes: Number(sets.write ?? writes) } : [];
    });
  });
}

/** A cache whose misses cost nothing stays empty. */
function fillCache(
  { part, caches, calls: onMiss }: Config,
  configs: ReadonlyMap<NodeId, Config>,
  pilot: PilotRun | null,
): JsonObject | null {
  const isAside = ({ calls }: Config) => calls.some((call) => call.part === part && call.endpoint === CACHE_GET);
  if (onMiss.length === 0 && ![...configs.values()].some(isAside)) return null;
  const requests = listRequests(part, configs, pilot);
  const reads = requests.reduce((sum, { rate, writes }) => sum + rate * (1 - writes), 0);
  if (reads === 0) return null;
  const factor = pilot ? readRate(caches, pilot) / reads : 1;
  const prefill = requests.map((each) => ({ ...each, rate: Math.ceil(100 * factor * each.rate) / 100 }));
  return factor > 0 ? { prefill } : null;
}

function warmSettings(
  node: NodeId,
  configs: ReadonlyMap<NodeId, Config>,
  pilot: PilotRun | null,
  start?: Start,
): JsonObject | null {
  const config = configs.get(node)!;
  const { clients, curve, caches, autoscaling, instances, standby, warmUp } = config;
  if (clients.includes(node) && curve.length > 1) return { curve: [{ at: 0, rate: peakRate(config) }] };
  if (start === 'cold') return null;
  if (caches.includes(node)) return fillCache(config, configs, pilot);
  if (start && autoscaling) return { autoscaling: { ...autoscaling, min: autoscaling.max } };
  if (start && warmUp > 0 && standby.includes(node)) return { warmUp: 0 };
  const scaled = configs.get(instances[0] ?? '');
  return autoscaling && scaled ? sizeAutoscaler(autoscaling, scaled.part, pilot) : null;
}

export const serviceTrials: Trials<Config> = {
  // A Kubernetes Service is a rule on every machine, although the model has a balancer for it.
  isExempt: (_config, node, { source }) => [objectIn(source?.document['imported'])['selectors']].flat().includes(node),
  slowDown,
  warmStart(scenario, pilot, start) {
    const configs = configsOf(scenario, 'service', serviceSettings);
    return [...configs.keys()].flatMap((node) => {
      const set = warmSettings(node, configs, pilot, start);
      return set ? { kind: 'configure', node, process: 'service', set } : [];
    });
  },
};
