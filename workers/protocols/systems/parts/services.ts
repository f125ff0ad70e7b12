/** The processes of clients, balancers, services, caches, databases and Raft clusters. */
import { consumerKeys, requestKeys } from './keys.ts';
import { FAILOVER_DEFAULT, supervisionSettings } from './kinds.ts';
import { callSettings } from './calls.ts';
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { tracedTime, type Traced } from '../../../core/model/trace.ts';
import type { RatePoint } from '../../shared/requests/arrivals.ts';
import { raftOn, raftSettings } from '../../consensus/public.ts';
import { pickSettings } from '../../../core/model/setting.ts';
import { replicationSettings } from '../../applications/public.ts';
import { serviceSettings } from '../service/settings.ts';
import { brokerOf, deadLetterArrows, slotsOf, topicOf } from './brokers.ts';
import {
  callersOf,
  controlPlaneOf,
  endOf,
  endsOf,
  listClusters,
  listShards,
  listStandby,
  instancesOf,
  isReplicated,
  monitorOf,
  numberOf,
  settingOf,
  settingsFor,
  type Part,
} from './part.ts';

/** A balancer needs the number of keys only to draw which server has which. */
const SHOWN_KEYS_MAX = 1_000_000;

/** The servers that a balancer's setting names, each by its own name or by that of its service. */
function serversNamed(parts: readonly Part[], balancer: Part, setting: string): readonly string[] {
  const names = [settingOf(balancer, setting)].flat();
  return endsOf(parts, balancer, 'calls').flatMap((service) =>
    instancesOf(service).filter((server) => names.includes(server) || names.includes(service.name)),
  );
}

function balancerConfig(parts: readonly Part[], part: Part): JsonObject {
  const converted = ['timeout', 'retries', 'ejectMost', 'panicThreshold', 'backups', 'draining'];
  const users = parts.filter(({ is }) => is === 'clients').map((clients) => numberOf(clients, 'keys'));
  return {
    ...settingsFor(part, serviceSettings, converted),
    balancers: instancesOf(part),
    servers: endsOf(parts, part, 'calls').flatMap(instancesOf),
    attempts: numberOf(part, 'retries') + 1,
    ...('retriesMax' in part.settings && { retriesMax: numberOf(part, 'retriesMax') }),
    ...('ejectMost' in part.settings && { ejectMost: 100 * numberOf(part, 'ejectMost') }),
    ...(('panicThreshold' in part.settings || 'like' in part.settings) && {
      panicThreshold: 100 * numberOf(part, 'panicThreshold'),
    }),
    ...('backups' in part.settings && { backups: serversNamed(parts, part, 'backups') }),
    ...('draining' in part.settings && { draining: serversNamed(parts, part, 'draining') }),
    attemptTimeout: numberOf(part, 'timeout'),
    keys: Math.min(SHOWN_KEYS_MAX, Math.max(0, ...users)),
  };
}

/** The load of clients, times their `scale`. */
function loadSettings(part: Part): JsonObject {
  const scale = numberOf(part, 'scale');
  const { curve, trace } = part.settings as { curve?: readonly RatePoint[]; trace?: readonly Traced[] };
  const sooner = (time: number): number => Math.round(time / scale);
  const users = numberOf(part, 'users');
  return {
    ...(scale !== 1 && {
      rate: scale * numberOf(part, 'rate'),
      users: users && Math.max(1, Math.round(scale * users)),
    }),
    ...(curve && { curve: curve.map(({ at, rate }) => ({ at, rate: scale * rate })) }),
    ...(trace && {
      trace: trace
        .toSorted((a, b) => tracedTime(a) - tracedTime(b))
        .map((each) => (typeof each === 'number' ? sooner(each) : { ...each, time: sooner(each.time) })),
    }),
  };
}

function brokerSettings(parts: readonly Part[], part: Part): JsonObject {
  const arrows = (part.publishes ?? []).map((text) => ({
    text,
    to: parts.find(({ name }) => name === endOf(text).part)!,
  }));
  const broker = brokerOf(parts, part) ?? arrows[0]?.to;
  if (!broker) return {};
  const [dead] = deadLetterArrows(parts, part);
  return {
    ...(dead !== undefined && { deadLetter: topicOf(broker, dead), publishesDeadLetters: true }),
    broker: broker.is,
    publishes: arrows.map(({ text, to }) => topicOf(to, text)),
    consumes: (part.consumes ?? []).length > 0,
    ...(arrows.some(({ to }) => to !== broker) && { publishBrokers: arrows.map(({ to }) => to.is) }),
  };
}

function instanceConfig(parts: readonly Part[], part: Part): JsonObject {
  const nodes = instancesOf(part);
  const { percentiles } = part.settings;
  const controlPlane = controlPlaneOf(part);
  const common = {
    ...settingsFor(part, serviceSettings, ['keys', 'skew', 'replication', 'deregisterAfter']),
    ...(percentiles && { percentiles }),
    ...(controlPlane && { controlPlane }),
    ...callSettings(parts, part),
    ...brokerSettings(parts, part),
  };
  switch (part.is) {
    case 'clients': {
      // Routers need a moment to learn their routes.
      const isRouted = parts.some(({ is }) => is === 'router');
      const { keys, skew } = requestKeys(parts, part);
      return {
        ...(isRouted && { start: SECOND }),
        ...common,
        ...loadSettings(part),
        clients: nodes,
        keys,
        ...(skew > 0 && { skew }),
      };
    }
    case 'cache':
      return { ...common, caches: nodes };
    case 'database': {
      const [connections, workers] = [numberOf(part, 'connections'), countWorkers(part)];
      return {
        ...common,
        databases: nodes,
        workers,
        ...(workers < connections && { maxConnections: connections }),
        ...(isReplicated(part) && { replication: 'replication' }),
        ...(isReplicated(part) && settingOf(part, 'readFrom') === 'primary' && { readsAtPrimary: true }),
      };
    }
    default:
      return { ...common, workers: slotsOf(parts, part), ...consumerKeys(parts, part) };
  }
}

/** The queries that a database's server runs at once. */
export function countWorkers(database: Part): number {
  return Math.min(numberOf(database, 'connections'), numberOf(database, 'workers') || Infinity);
}

/** Kubernetes takes a pod out after three failed probes, and a crashed one sooner. */
export const DEREGISTER_USUAL = 10 * SECOND;

function controlPlaneProcesses(parts: readonly Part[], part: Part): readonly ProcessSpec[] {
  const node = controlPlaneOf(part);
  if (node === null) return [];
  const { autoscaling = null, deregisterAfter = DEREGISTER_USUAL } = part.settings;
  const broker = brokerOf(parts, part);
  const config = {
    ...(part.isUpdated && { standby: listStandby(part) }),
    ...(broker && (autoscaling || part.isUpdated) && { broker: broker.is }),
    part: node,
    instances: instancesOf(part),
    callers: callersOf(parts, part).flatMap(instancesOf),
    deregisterAfter,
    autoscaling,
    ...settingsFor(part, supervisionSettings),
  };
  return [{ protocol: 'service', nodes: [node], config }];
}

export function serviceProcesses(parts: readonly Part[]): readonly ProcessSpec[] {
  return parts
    .filter(({ is }) => ['clients', 'balancer', 'service', 'cache', 'database'].includes(is))
    .flatMap((part) => {
      const standby = [...new Set([part, ...endsOf(parts, part, 'calls')])].flatMap(listStandby);
      const config = {
        part: part.name,
        ...(part.is === 'balancer' ? balancerConfig(parts, part) : instanceConfig(parts, part)),
        retryBudget: 100 * Number(settingOf(part, 'retryBudget') ?? 0),
        ...(standby.length > 0 && { standby }),
      };
      return [{ protocol: 'service', nodes: instancesOf(part), config }, ...controlPlaneProcesses(parts, part)];
    });
}

/** The monitor's checks, of which so many are missed in the time of `failover`. */
function monitorSettings(database: Part): JsonObject {
  const time = numberOf(database, 'failover');
  if (time === 0 || time === FAILOVER_DEFAULT) return {};
  const { checking, misses } = replicationSettings;
  const count = Math.min(misses.maximum, Math.max(misses.default, Math.round(time / checking.default)));
  return { misses: count, checking: Math.round(time / count) };
}

/** A cluster's name and its processes. */
export type Cluster = readonly [name: string, processes: readonly ProcessSpec[]];

/** A database's replication in each shard, and a Raft cluster's key-value store with a client on each node that calls it. */
export function storeClusters(parts: readonly Part[], part: Part): readonly Cluster[] {
  if (isReplicated(part)) {
    return listShards(part).map(({ name, servers }, at) => {
      const config = {
        servers,
        monitor: monitorOf(part, name) ?? '',
        mode: settingOf(part, 'replication')!,
        ...settingsFor(part, pickSettings(replicationSettings, ['stepDown', 'fallback'])),
        ...monitorSettings(part),
      };
      return [name, [{ protocol: 'replication', nodes: listClusters(part)[at]!, config }]];
    });
  }
  return part.is === 'raft' ? [[part.name, raftProcesses(parts, part)]] : [];
}

function raftProcesses(parts: readonly Part[], part: Part): readonly ProcessSpec[] {
  const servers = instancesOf(part);
  const callers = callersOf(parts, part).flatMap(instancesOf);
  // A value equal to its default is passed on too, because other defaults depend on which settings are given.
  const given = Object.keys(part.settings)
    .sort()
    .filter((name) => name in raftSettings);
  const raft = {
    ...settingsFor(part, raftSettings),
    ...Object.fromEntries(given.map((name) => [name, part.settings[name]!])),
  };
  if (callers.length === 0) return [raftOn(servers, raft)];
  const store = { servers, keys: [], start: 0, timeout: numberOf(part, 'requestTimeout') };
  return [
    raftOn(servers, { ...raft, stateMachine: 'kv' }),
    { protocol: 'kv', nodes: [...servers, ...callers], config: store },
  ];
}
