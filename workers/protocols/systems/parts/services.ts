/** The processes of clients, balancers, services, caches, databases and Raft clusters. */
import type { ProcessSpec } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { raftOn, raftSettings } from '../../consensus/public.ts';
import { serviceSettings } from '../service/settings.ts';
import { brokerOf, publishedBy, slotsOf } from './brokers.ts';
import {
  endsOf,
  instancesOf,
  isReplicated,
  monitorOf,
  nodesOfPart,
  numberOf,
  settingOf,
  settingsFor,
  shareOf,
  type Part,
} from './part.ts';

function targetOf(part: Part): JsonObject {
  const target = { part: part.name, nodes: instancesOf(part) };
  switch (part.is) {
    case 'cache':
      return { ...target, route: 'key', keys: numberOf(part, 'keys'), skew: numberOf(part, 'skew') };
    case 'database':
      return { ...target, route: settingOf(part, 'readFrom')! };
    default:
      return { ...target, route: part.is === 'raft' ? 'kv' : 'random' };
  }
}

function balancerConfig(parts: readonly Part[], part: Part): JsonObject {
  const { timeout: _timeout, retries: _retries, ejectMost: _share, ...own } = settingsFor(part, serviceSettings);
  const users = parts.filter(({ is }) => is === 'clients').map((clients) => numberOf(clients, 'keys'));
  return {
    ...own,
    balancers: instancesOf(part),
    servers: endsOf(parts, part, 'calls').flatMap(instancesOf),
    attempts: numberOf(part, 'retries') + 1,
    ...('ejectMost' in part.settings && { ejectMost: 100 * numberOf(part, 'ejectMost') }),
    attemptTimeout: numberOf(part, 'timeout'),
    keys: Math.max(0, ...users),
  };
}

function instanceConfig(parts: readonly Part[], part: Part): JsonObject {
  const nodes = instancesOf(part);
  const broker = part.publishes?.length || part.consumes?.length ? brokerOf(parts) : undefined;
  const { keys: _keys, replication: _mode, ...own } = settingsFor(part, serviceSettings);
  const common = {
    ...own,
    calls: (part.calls ?? []).map((name, at) => ({
      ...targetOf(parts.find((other) => other.name === name)!),
      ...(shareOf(part, at) < 1 && { share: shareOf(part, at) }),
    })),
    ...(broker && {
      broker: broker.is,
      publishes: publishedBy(broker, part),
      consumes: (part.consumes ?? []).length > 0,
    }),
  };
  switch (part.is) {
    case 'clients': {
      // Routers need a moment to learn their routes.
      const isRouted = parts.some(({ is }) => is === 'router');
      return {
        ...(isRouted && { start: SECOND }),
        ...common,
        clients: nodes,
        keys: numberOf(part, 'keys'),
      };
    }
    case 'cache':
      return { ...common, caches: nodes };
    case 'database':
      return {
        ...common,
        databases: nodes,
        workers: numberOf(part, 'connections'),
        ...(isReplicated(part) && { replication: 'replication' }),
      };
    default:
      return { ...common, workers: slotsOf(parts, part) };
  }
}

export function serviceProcesses(parts: readonly Part[]): readonly ProcessSpec[] {
  return parts
    .filter(({ is }) => ['clients', 'balancer', 'service', 'cache', 'database'].includes(is))
    .map((part) => ({
      protocol: 'service',
      nodes: instancesOf(part),
      config: {
        part: part.name,
        ...(part.is === 'balancer' ? balancerConfig(parts, part) : instanceConfig(parts, part)),
        retryBudget: 100 * Number(settingOf(part, 'retryBudget') ?? 0),
      },
    }));
}

/** A database's replication, and a Raft cluster's key-value store with a client on each node that calls it. */
export function storeProcesses(parts: readonly Part[]): readonly ProcessSpec[] {
  return parts.flatMap((part): readonly ProcessSpec[] => {
    const servers = instancesOf(part);
    if (isReplicated(part)) {
      const config = { servers, monitor: monitorOf(part) ?? '', mode: settingOf(part, 'replication')! };
      return [{ protocol: 'replication', nodes: nodesOfPart(part), config }];
    }
    if (part.is !== 'raft') return [];
    const callers = parts.filter((other) => endsOf(parts, other, 'calls').includes(part)).flatMap(instancesOf);
    const raft = settingsFor(part, raftSettings);
    if (callers.length === 0) return [raftOn(servers, raft)];
    const store = { servers, keys: [], start: 0, timeout: numberOf(part, 'requestTimeout') };
    return [
      raftOn(servers, { ...raft, stateMachine: 'kv' }),
      { protocol: 'kv', nodes: [...servers, ...callers], config: store },
    ];
  });
}
