/** The bottleneck is where requests wait or are refused. Nothing is named where nothing waits and nothing is near its limit. */
import { countWaitingForPools } from '../pools.ts';
import type { Bottleneck, PartLoad, SystemFold } from '../../../../core/model/presentation/system.ts';
import type { TextRef } from '../../../../core/model/presentation/view.ts';
import { isWell } from '../../../../core/model/work/state.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { tableGet } from '../../../../core/util/table.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { reachableNodes } from '../../../shared/folds/reach.ts';
import { service } from '../protocol.ts';
import { countedNotes, countEvent, firstSnapshot, noCounters, takeSnapshot, type Counters } from './counters.ts';
import {
  callsInPeriod,
  countInPeriod,
  hasWorkers,
  isBalancer,
  listParts,
  measureFlows,
  measurePart,
  partName,
  sumWorkerTime,
  waitOfQueued,
  workingInstances,
  type Part,
  type Period,
} from './parts.ts';

/** `harm`: the share of the requests that are refused there, or of the requests' time that is spent waiting there. */
type Candidate = Bottleneck & { readonly harm: number };

/** From this utilisation on, queues grow fast. */
const BUSY = 0.7;
const FAILURES: readonly Bottleneck['reason'][] = ['refusing', 'was-down', 'erring'];
const REFUSED_MIN = 0.01;
const WAIT_SHARE_MIN = 0.1;
const POOL_SHARE_MIN = 0.25;
/** The share of a blocking part's worker time in a later queue from which that queue is the cause of its own. */
const BLOCKED_SHARE_MIN = 0.33;

const named = (name: string, reason: Bottleneck['reason'], kind: Bottleneck['kind'] = 'part'): Bottleneck => ({
  name,
  kind,
  reason,
  count: 0,
  utilisation: 0,
});

type Callee = { readonly name: string; readonly nodes: readonly NodeId[] };

function calleesOf(part: Part, { query: { worldView } }: Period): readonly Callee[] {
  const { calls, servers, broker, publishBrokers } = part.config;
  if (isBalancer(part)) return [{ name: partName(worldView, servers[0] ?? ''), nodes: servers }];
  const used = [...new Set([broker, ...publishBrokers])].flatMap((protocol): Callee | [] => {
    const { brokers = [], broker: only } = (worldView.config(part.nodes[0]!, protocol) ?? {}) as {
      readonly brokers?: readonly NodeId[];
      readonly broker?: NodeId;
    };
    const nodes = only === undefined ? brokers : [only];
    // The instances of a part are called NAME-1, NAME-2, and so on.
    const name = nodes.length > 1 ? nodes[0]!.replace(/-\d+$/, '') : nodes[0];
    return name === undefined ? [] : { name, nodes };
  });
  return [...calls.map((call) => ({ name: call.part, nodes: call.nodes })), ...used];
}

/** What a caller cannot use now. With `isWhole`, only what it cannot use at all. */
function listUnavailable(parts: readonly Part[], period: Period, isWhole: boolean): readonly Bottleneck[] {
  const { worldView, leaderless } = period.query;
  const reachable = reachableNodes(worldView);
  const lacks = (nodes: readonly NodeId[], isMissing: (node: NodeId) => boolean): boolean =>
    nodes.length > 0 && (isWhole ? nodes.every(isMissing) : nodes.some(isMissing));
  const check = (caller: NodeId, { name, nodes }: Callee): Bottleneck | readonly Bottleneck[] => {
    const reached = reachable(caller);
    const missing = (reason: Bottleneck['reason'], instance: NodeId): Bottleneck =>
      isWhole ? named(name, reason) : { ...named(name, reason), instance };
    const isPaused = (node: NodeId): boolean => worldView.isPaused(node);
    if (lacks(nodes, isPaused)) return missing('paused', nodes.find(isPaused)!);
    if (!lacks(nodes, (node) => !reached.has(node))) {
      return leaderless.includes(nodes[0]!) ? named(name, 'leaderless') : [];
    }
    const cutOff = nodes.find((node) => worldView.isUp(node) && !reached.has(node));
    if (cutOff === undefined) return nodes.filter((node) => !reached.has(node)).map((node) => missing('down', node));
    const link = worldView.links.find(({ ends }) => ends.includes(caller) && ends.includes(cutOff));
    return link ? named(link.id, 'unreachable', 'link') : missing('unreachable', cutOff);
  };
  return parts.flatMap((part) => {
    const callers = part.nodes.filter((node) => worldView.isUp(node));
    if (callers.length === 0 && part.config.consumes) return [named(part.name, 'down')];
    return calleesOf(part, period).flatMap((callee) => callers.flatMap((caller) => check(caller, callee)));
  });
}

/** The time that the clients' requests have taken in a period, those that are still open included. */
function requestTime(parts: readonly Part[], period: Period): number {
  const { report, period: which } = period.query;
  const { delayMeanMs, overdue } = which === 'whole' ? report.headline : report.headline.recent;
  const ended = parts.reduce((sum, { nodes }) => sum + countInPeriod(period, nodes, 'took'), 0);
  return Math.max(1, ended + overdue * (delayMeanMs ?? 0) * 1e6);
}

const sumWaits = (part: Part, period: Period): number =>
  countInPeriod(period, part.nodes, 'waited') + waitOfQueued(part, period.query);

const describeQueue = ({ name, waiting, utilisationMax }: PartLoad): Bottleneck => ({
  ...named(name, 'waiting'),
  count: waiting,
  utilisation: utilisationMax,
});

const describePool = ({ name, nodes }: Part, { query }: Period): Bottleneck => ({
  ...named(name, 'pool'),
  count: workingInstances(query.worldView, nodes).reduce((sum, state) => sum + countWaitingForPools(state), 0),
});

function partCandidates(part: Part, load: PartLoad | undefined, period: Period, allTime: number): readonly Candidate[] {
  const { name, nodes } = part;
  const calls = callsInPeriod(period).filter(({ to }) => to === name);
  const arrived = Math.max(
    1,
    calls.reduce((sum, flow) => sum + flow.calls, 0),
  );
  const counts = [
    ['refusing', countInPeriod(period, nodes, 'refused')],
    ['was-down', calls.reduce((sum, { unconnected }) => sum + unconnected, 0)],
    // A few errors are no bottleneck while the users are served.
    ['erring', isWell(period.query.report.headline.state) ? 0 : countInPeriod(period, nodes, 'erred')],
  ] as const;
  const found = counts
    .map(([reason, count]) => ({ ...named(name, reason), count, harm: count / arrived }))
    .filter(({ harm }) => harm >= REFUSED_MIN);
  if (!load) {
    // A balancer's queue is known by the share of the requests that had to wait in it.
    const count = nodes.reduce(
      (sum, node) => sum + (stateOf(service, period.query.worldView, node)?.waiting.size ?? 0),
      0,
    );
    const harm = countInPeriod(period, nodes, 'queued') / arrived;
    return harm > 0.5 ? [...found, { ...named(name, 'waiting'), count, harm: harm / 2 }] : found;
  }
  const waited = sumWaits(part, period);
  // Within one window, chance alone makes short queues at a part with capacity to spare.
  const isChance =
    period.query.period === 'recent' && load.utilisationMax < BUSY && isWell(period.query.report.headline.state);
  const isQueueing = !isChance && waited > countInPeriod(period, nodes, 'worked') && waited >= WAIT_SHARE_MIN * allTime;
  const hasBacklog = part.config.consumes && load.waiting > Math.max(10, 2 * load.workers);
  const harm = Math.max(isQueueing ? waited / allTime : 0, hasBacklog ? load.waiting / (load.waiting + load.done) : 0);
  return harm > 0 ? [...found, { ...describeQueue(load), harm }] : found;
}

/** Requests wait for a caller's pool. */
function poolCandidates(part: Part, period: Period, allTime: number): readonly Candidate[] {
  const harm = countInPeriod(period, part.nodes, 'pooled') / allTime;
  return harm >= POOL_SHARE_MIN ? [{ ...describePool(part, period), harm }] : [];
}

/** Blocked workers pass a queue on to their callers, so the longest queue is often not the cause. */
function findCause(
  symptom: Bottleneck,
  parts: readonly Part[],
  loads: readonly PartLoad[],
  period: Period,
): Bottleneck {
  const blocked = parts.find(({ name, config }) => name === symptom.name && config.blocking);
  if (!blocked || symptom.reason !== 'waiting') return symptom;
  const others = parts.filter((part) => part !== blocked);
  const reached = new Set([blocked]);
  for (const caller of reached) {
    const names = calleesOf(caller, period).map(({ name }) => name);
    for (const callee of others) if (names.includes(callee.name)) reached.add(callee);
  }
  const [longest] = [...reached]
    .flatMap((part) => {
      const load = part !== blocked && loads.find(({ name }) => name === part.name);
      const pool = { ...describePool(part, period), time: countInPeriod(period, part.nodes, 'pooled') };
      return load ? [pool, { ...describeQueue(load), time: sumWaits(part, period) }] : [pool];
    })
    .sort((a, b) => b.time - a.time);
  const isCause = longest!.time > BLOCKED_SHARE_MIN * sumWorkerTime(blocked, period);
  return isCause ? findCause(longest!, others, loads, period) : symptom;
}

/** Links are candidates when they are full; their harm is the time that packets have waited for the transmitter. */
function linkCandidates({ first, last, query }: Period, allTime: number): readonly Candidate[] {
  return query.worldView.links.flatMap(({ id }) =>
    tableGet(last.traffic, id)!.flatMap((now, direction) => {
      const before = tableGet(first.traffic, id)?.[direction];
      const utilisation = (now.transmission - (before?.transmission ?? 0)) / Math.max(1, last.time - first.time);
      const harm = Math.min(1, (now.queueing - (before?.queueing ?? 0)) / allTime);
      const reason = harm >= WAIT_SHARE_MIN ? 'waiting' : 'busy';
      return utilisation < BUSY ? [] : [{ ...named(id, reason, 'link'), utilisation: Math.min(1, utilisation), harm }];
    }),
  );
}

function findBottleneck(parts: readonly Part[], loads: readonly PartLoad[], period: Period): Bottleneck | null {
  const isSuffering = !isWell(period.query.report.headline.state);
  const unavailable = isSuffering ? listUnavailable(parts, period, true)[0] : undefined;
  if (unavailable) return unavailable;
  const allTime = requestTime(parts, period);
  const { headline } = period.query.report;
  const { failed } = period.query.period === 'whole' ? headline : headline.recent;
  // What accounts for most failures comes before any wait.
  const explains = ({ reason, count }: Candidate): number =>
    Number(FAILURES.includes(reason) && failed > 0 && 2 * count >= failed);
  const [worst] = [
    ...parts.flatMap((part) =>
      partCandidates(
        part,
        loads.find(({ name }) => name === part.name),
        period,
        allTime,
      ),
    ),
    ...parts.flatMap((part) => poolCandidates(part, period, allTime)),
    ...linkCandidates(period, allTime),
  ].sort((a, b) => explains(b) - explains(a) || b.harm - a.harm);
  const partly = isSuffering ? listUnavailable(parts, period, false)[0] : undefined;
  // A pool or a blocking worker waits for its callee, so a callee that is missing is the cause.
  const waitsForCallee =
    worst?.reason === 'pool' || parts.some(({ name, config }) => name === worst?.name && config.blocking);
  if (partly && (waitsForCallee || worst?.reason === 'was-down')) return partly;
  if (worst) {
    const { name, kind, reason, count, utilisation } = findCause(worst, parts, loads, period);
    return { name, kind, reason, count, utilisation };
  }
  const [busiest] = loads;
  const isBusy = busiest && busiest.utilisationMax >= BUSY;
  return (
    partly ??
    (isBusy ? { ...named(busiest.name, 'busy'), count: busiest.waiting, utilisation: busiest.utilisationMax } : null)
  );
}

const subjectOf = ({ instance, name }: Bottleneck): string => instance ?? name;

/** A warning that named only one of those that are down would suggest that the others are up. */
function warningOf(bottleneck: Bottleneck, parts: readonly Part[], period: Period): TextRef {
  const { kind, reason, count, utilisation, instance } = bottleneck;
  const unavailable = reason === 'down' ? listUnavailable(parts, period, instance === undefined) : [];
  const down = [...new Set(unavailable.filter((other) => other.reason === 'down').map(subjectOf))];
  if (down.length > 1) return { key: 'service.bottleneck.parts.down', args: { part: down } };
  return {
    key: `service.bottleneck.${kind}.${reason}`,
    args: { part: subjectOf(bottleneck), count, percent: Math.round(100 * utilisation) },
  };
}

export const systemLoad: SystemFold<Counters> = {
  on: countedNotes,
  initial: noCounters,
  step: countEvent,
  read(counters, query) {
    const { worldView, time, window } = query;
    const recent =
      counters.snapshots.findLast((snapshot) => snapshot.time <= time - 0.75 * window) ?? counters.snapshots[0]!;
    const period = {
      first: query.period === 'whole' ? firstSnapshot : recent,
      last: takeSnapshot(counters, worldView, time),
      query,
    };
    const parts = listParts(worldView);
    const loads = parts
      .filter(hasWorkers)
      .map((part) => measurePart(part, period))
      .sort((a, b) => b.utilisationMax - a.utilisationMax);
    const bottleneck = findBottleneck(parts, loads, period);
    const isFirst = ({ name }: PartLoad): number => Number(name === bottleneck?.name);
    return {
      parts: loads.toSorted((a, b) => isFirst(b) - isFirst(a)),
      bottleneck,
      flows: measureFlows(period),
      warning: bottleneck && warningOf(bottleneck, parts, period),
    };
  },
};
