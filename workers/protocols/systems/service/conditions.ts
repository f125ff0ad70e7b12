/** Why a part of a system cannot serve. */
import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { grouped } from '../../../core/util/list.ts';
import { tableForEach } from '../../../core/util/table.ts';
import { findAtBalancer, rotationNotes } from '../../balancing/balancer.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { isRunning } from '../../shared/folds/quorum.ts';
import { reachableNodes } from '../../shared/folds/reach.ts';
import { partName } from './load/locate.ts';
import { listParts, type Part } from './load/parts.ts';
import { service } from './protocol.ts';
import type { Config, InstanceState, State } from './state.ts';

const noInstance: ConditionKind = {
  name: 'no-instance',
  text: { en: 'no ready instance', zh: '没有就绪的实例' },
  label: { en: 'no ready instance', zh: '没有就绪的实例' },
  settings: ['maxUnavailable', 'maxSurge', 'count', 'restartBackOff'],
};

const deadInstance: ConditionKind = {
  name: 'dead-server',
  text: {
    en: 'callers still send to <n>{instances}</n>, which cannot answer',
    zh: '调用方仍在把请求发给无法应答的 <n>{instances}</n>',
  },
  label: { en: '<n>{instances}</n> still called', zh: '<n>{instances}</n> 仍被调用' },
  settings: ['deregisterAfter'],
};

const cutOff: ConditionKind = {
  name: 'cut-off',
  text: { en: '<n>{callers}</n> cannot reach <n>{instances}</n>', zh: '<n>{callers}</n> 连不上 <n>{instances}</n>' },
  label: { en: 'cut off from <n>{callers}</n>', zh: '与 <n>{callers}</n> 不连通' },
  settings: [],
};

const busyWorkers: ConditionKind = {
  name: 'all-busy',
  text: {
    en: 'all {count} workers are busy, and requests wait',
    zh: '{count} 个工作线程都在忙，请求在排队',
  },
  label: { en: 'no free worker', zh: '没有空闲线程' },
  settings: ['count', 'workers'],
  mustLast: true,
};

const busyInstance: ConditionKind = {
  ...busyWorkers,
  text: {
    en: 'requests wait at <n>{instance}</n>, which is fully busy',
    zh: '<n>{instance}</n> 已满负荷，请求在那里排队',
  },
  label: { en: '<n>{instance}</n> fully busy', zh: '<n>{instance}</n> 满负荷' },
};

const busyConnections: ConditionKind = {
  ...busyWorkers,
  text: {
    en: 'all {count} connections are busy, and queries wait',
    zh: '{count} 个连接都被占用，查询在排队',
  },
  label: { en: 'no free connection', zh: '没有空闲连接' },
  settings: ['connections'],
};

const fullPool: ConditionKind = {
  name: 'full-pool',
  text: { en: 'calls to {callee} wait for a connection of the pool', zh: '对 {callee} 的调用在等待连接池中的连接' },
  label: { en: 'waits for its pool', zh: '等待连接池' },
  settings: ['pool'],
  mustLast: true,
};

const openBreaker: ConditionKind = {
  name: 'open-breaker',
  text: { en: 'a circuit breaker for {callee} is open', zh: '对 {callee} 的熔断器已打开' },
  label: { en: 'breaker for {callee} open', zh: '已熔断 {callee}' },
  settings: ['breaker', 'breakerTime'],
};

type Serving<Of = State> = { readonly node: NodeId; readonly state: Of };
type Reach = ReturnType<typeof reachableNodes>;

function listServing(worldView: WorldView, nodes: readonly NodeId[]): Serving[] {
  return nodes.flatMap((node) => {
    const state = worldView.isPaused(node) ? undefined : stateOf(service, worldView, node);
    return state && (state.role === 'balancer' || state.phase === 'ready') ? [{ node, state }] : [];
  });
}

const isInstance = (serving: Serving): serving is Serving<InstanceState> => serving.state.role !== 'balancer';

function findBusy({ nodes, config }: Part, instances: readonly Serving<InstanceState>[]): Condition[] {
  const busy = instances.filter(({ state }) => state.waiting.size > 0 && state.busy.size >= state.workers);
  if (busy.length === 0) return [];
  // A database's workers are its connections, unless it is given fewer workers than connections.
  const ofAll = busy[0]!.state.role === 'database' && config.maxConnections === 0 ? busyConnections : busyWorkers;
  const count = busy.reduce((sum, { state }) => sum + state.workers, 0);
  if (busy.length === instances.length && count > 1) return [{ kind: ofAll, nodes, args: { count } }];
  const kind = { ...busyInstance, settings: ofAll.settings };
  return busy.map(({ node }) => ({ kind, nodes: [node], args: { instance: node } }));
}

function findAtCaller({ nodes, config }: Part, instances: readonly Serving<InstanceState>[], worldView: WorldView) {
  const pooled: string[] = [];
  const broken: string[] = [];
  for (const { state } of instances) {
    tableForEach(state.pools, ({ waiting }, to) => waiting.size > 0 && pooled.push(partName(worldView, to)));
    state.peers.forEach(({ openUntil }, at) => openUntil !== null && broken.push(config.calls[at]!.part));
  }
  if (pooled.length + broken.length === 0) return [];
  const listFor = (kind: ConditionKind, callees: readonly string[]): Condition[] =>
    [...new Set(callees)].map((callee) => ({ kind, nodes, args: { callee } }));
  return [...listFor(fullPool, pooled), ...listFor(openBreaker, broken)];
}

/** The instances to which the next call may go. A store's client chooses by itself, and an open breaker sends nothing. */
function listCallees({ route, nodes, shards = 1, peer }: Config['calls'][number], at: number, state: InstanceState) {
  const { usable, preferred, connected } = state.peers[at]!;
  const { openUntil, primaries } = state.peers[peer ?? at]!;
  if (openUntil !== null || route === 'replicas' || route === 'kv') return [];
  if (route === 'key') return usable;
  if (route === 'random') return connected ? [connected] : preferred;
  const size = nodes.length / shards;
  return Array.from({ length: shards }, (_item, shard) => nodes[shard * size + (primaries[shard] ?? 0)]!);
}

type Way = { readonly from: NodeId; readonly to: NodeId; readonly part: string };

/** The pairs of a caller and a callee that cannot answer it: none, in nearly every look. */
function listBrokenWays(callers: readonly Serving<InstanceState>[], worldView: WorldView, reach: Reach): Way[] {
  const ways: Way[] = [];
  for (const { node: from, state } of callers) {
    configOf(service, worldView, from)!.calls.forEach((call, at) => {
      for (const to of listCallees(call, at, state)) {
        if (!isRunning(worldView, to) || !reach(from).has(to)) ways.push({ from, to, part: call.part });
      }
    });
  }
  return ways;
}

function findAtCallee({ name, nodes }: Part, broken: readonly Way[], worldView: WorldView) {
  const ways = broken.filter(({ part }) => part === name);
  if (ways.length === 0) return [];
  const dead = nodes.filter((node) => !isRunning(worldView, node) && ways.some(({ to }) => to === node));
  const cut = ways.filter(({ to }) => isRunning(worldView, to));
  const callers = [...new Set(cut.map(({ from }) => from))];
  const unreached = (caller: NodeId) =>
    nodes.filter((node) => cut.some(({ from, to }) => from === caller && to === node));
  const groups = grouped(callers, (caller) => unreached(caller).join());
  return [
    ...(dead.length > 0 ? [{ kind: deadInstance, nodes, args: { instances: dead } }] : []),
    ...[...groups.values()].map((own) => ({
      kind: cutOff,
      nodes,
      args: { callers: own, instances: unreached(own[0]!) },
    })),
  ];
}

export const serviceConditions: ConditionFinder = {
  on: [...rotationNotes, 'service.breaker-opens', 'service.breaker-closes', 'service.register', 'service.deregister'],
  isSampled: true,
  find(worldView) {
    const reach = reachableNodes(worldView);
    // A control plane is no instance of its part.
    const parts = listParts(worldView).filter(({ config }) => config.instances.length === 0);
    const serving = parts.map(({ nodes }) => listServing(worldView, nodes));
    const ways = listBrokenWays(serving.flat().filter(isInstance), worldView, reach);
    return parts.flatMap((part, at): Condition[] => {
      const { nodes, config } = part;
      const own = serving[at]!;
      if (own.length === 0) return config.clients.includes(nodes[0]!) ? [] : [{ kind: noInstance, nodes, args: {} }];
      const instances = own.filter(isInstance);
      return [
        ...findAtCallee(part, ways, worldView),
        ...own.flatMap(({ node, state }) =>
          state.role === 'balancer' ? findAtBalancer(worldView, node, state, reach(node)) : [],
        ),
        ...findBusy(part, instances),
        ...findAtCaller(part, instances, worldView),
      ];
    });
  },
};
