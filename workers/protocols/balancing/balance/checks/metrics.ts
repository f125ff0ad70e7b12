/** The metrics of a run: throughput, latency, and the servers' shares. */
import { counter, durationInNote, foldMetric } from '../../../shared/folds/notes.ts';
import { isNote } from '../../../../core/model/note.ts';
import { numberMapGet, numberMapValues } from '../../../../core/util/number-map.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView, Metric, Fold } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { delayPercentileMetric, meanDelayMetric, recentMetric, worldMetric } from '../../../shared/folds/headline.ts';
import { countsOf, flowNotes } from './flow.ts';
import { addUnreadTimes, takeUnreadTime, type UnreadTimes } from './unread.ts';
import { waitingMetrics } from './waiting.ts';
import { countAt, noCounts, withCount, type Counts } from '../../../../core/util/counts.ts';
import { commonConfig, stateAt } from '../world-view.ts';

/** The requests as their clients know them. One that is lost without a timeout stays in the system. */
type Requests = {
  readonly arrived: number;
  readonly done: number;
  readonly dropped: number;
  /** The integral over time of the number of requests in the system. */
  readonly area: number;
  readonly firstAt: Nanoseconds | null;
  readonly lastAt: Nanoseconds;
};

const noRequests: Requests = {
  arrived: 0,
  done: 0,
  dropped: 0,
  area: 0,
  firstAt: null,
  lastAt: 0,
};

function inSystem(requests: Requests): number {
  return requests.arrived - requests.done - requests.dropped;
}

function followed(before: Requests, event: TapeEvent): Requests {
  const { arrived, done, failed, forgotten } = countsOf(event);
  return {
    arrived: before.arrived + arrived,
    done: before.done + done,
    dropped: before.dropped + failed + forgotten,
    area: before.area + inSystem(before) * (event.time - before.lastAt),
    firstAt: before.firstAt ?? event.time,
    lastAt: event.time,
  };
}

/** The servers' work: requests received, and time spent busy. */
type Work = {
  /** The requests sent to each server, by its index. */
  readonly picks: Counts;
  readonly served: number;
  readonly waitSum: Nanoseconds;
  readonly unreadTimes: UnreadTimes;
  /** How long all workers together were busy. */
  readonly busySum: Nanoseconds;
  /** The last server of each key, and the number of times that any key has changed server. */
  readonly places: Table<number>;
  readonly moved: number;
  readonly firstAt: Nanoseconds | null;
  readonly lastAt: Nanoseconds;
};

const noWork: Work = {
  picks: noCounts,
  served: 0,
  waitSum: 0,
  unreadTimes: emptyTable(),
  busySum: 0,
  places: emptyTable<number>(),
  moved: 0,
  firstAt: null,
  lastAt: 0,
};
const hashing = ['source-hash', 'ring-hash', 'maglev'];

function worked(before: Work, event: TapeEvent): Work {
  if (event.process === null) return { ...before, unreadTimes: addUnreadTimes(before.unreadTimes, event) };
  let { picks, served, waitSum, unreadTimes, busySum, places, moved } = before;
  for (const effect of event.effects) {
    if (!isNote(effect)) continue;
    const { key, args } = effect;
    if (key === 'balance.served') {
      served += 1;
      const waited = durationInNote(args.waited);
      const busy = durationInNote(args.busy);
      waitSum += waited;
      busySum += busy;
      if (unreadTimes.size === 0) continue;
      const [unread, others] = takeUnreadTime(unreadTimes, event.node, event.time - busy - waited, args);
      waitSum += unread;
      unreadTimes = others;
    } else if (key === 'balance.pick') {
      const { server } = args;
      picks = withCount(picks, server, countAt(picks, server) + 1);
      if (!hashing.includes(args.policy)) continue;
      const place = tableGet(places, args.key);
      if (place !== undefined && place !== server) moved += 1;
      places = tableSet(places, args.key, server);
    }
  }
  const firstAt = before.firstAt ?? event.time;
  return { picks, served, waitSum, unreadTimes, busySum, places, moved, firstAt, lastAt: event.time };
}

/** Jain's fairness index of the requests per server: 1 if all n servers got equally many, 1 / n if one got them all. */
function fairness({ picks }: Work, worldView: WorldView): number | null {
  const counts = (commonConfig(worldView)?.servers ?? []).map((_server, index) => countAt(picks, index));
  const sum = counts.reduce((total, count) => total + count, 0);
  const squares = counts.reduce((total, count) => total + count * count, 0);
  return over(sum * sum, counts.length * squares);
}

/** The fraction of the time for which a worker was busy, averaged over all workers. */
function utilisation({ busySum, firstAt, lastAt }: Work, worldView: WorldView): number | null {
  const config = commonConfig(worldView);
  const workers = (config?.servers ?? []).length * (config?.workers ?? 0);
  return over(busySum, workers * (lastAt - (firstAt ?? lastAt)));
}

/** Visits the requests that were lost with a crashed server, or on the way to one, and whose clients still wait. */
export function forEachLostWithServer(worldView: WorldView, visit: (client: NodeId, request: number) => void): void {
  for (const balancer of commonConfig(worldView)?.balancers ?? []) {
    const state = stateAt(worldView, balancer);
    if (state?.role !== 'balancer') continue;
    const boots = state.servers.map(({ server }) => bootOf(worldView, server));
    for (const { client, server, at, asked } of numberMapValues(state.underway)) {
      if (at >= boots[server]!) continue;
      const waits = stateAt(worldView, client);
      if (waits?.role === 'client' && numberMapGet(waits.pending, asked) !== undefined) visit(client, asked);
    }
  }
}

function lostWithServer(worldView: WorldView): number {
  let lost = 0;
  forEachLostWithServer(worldView, () => lost++);
  return lost;
}

/**
 * Whether a request that a crashed server has lost would wait for ever: no timeout is set, and health checks close no
 * connections.
 */
export function waitsForEver(worldView: WorldView): boolean {
  const { timeout = 0, attemptTimeout = 0, closeOnDown = false, healthInterval = 0 } = commonConfig(worldView) ?? {};
  return timeout === 0 && attemptTimeout === 0 && !(closeOnDown && healthInterval > 0);
}

/** When a server started; Infinity while the server is down. */
function bootOf(worldView: WorldView, server: NodeId): Nanoseconds {
  const state = stateAt(worldView, server);
  return state?.role === 'server' ? state.bootedAt : Infinity;
}

const elapsed = ({ firstAt, lastAt }: Requests): Nanoseconds => (firstAt === null ? 0 : lastAt - firstAt);
const over = (part: number, whole: number): number | null => (whole === 0 ? null : part / whole);

const requestsRecord: Fold<Requests> = {
  on: [...flowNotes, 'balance.retry'],
  initial: noRequests,
  step: followed,
};

const workRecord: Fold<Work> = {
  on: ['balance.pick', 'balance.served', 'resume', 'intervention'],
  initial: noWork,
  step: worked,
};

export const balanceMetrics: readonly Metric[] = [
  foldMetric('requestsArrived', requestsRecord, ({ arrived }) => arrived),
  foldMetric('requestsDone', requestsRecord, ({ done }) => done),
  foldMetric('requestsDropped', requestsRecord, ({ dropped }) => dropped),
  foldMetric('requestsInSystem', requestsRecord, inSystem),
  worldMetric('requestsLostWithServer', lostWithServer),
  counter('droppedTimeout', 'balance.fail', ({ reason }) => reason === 'timeout'),
  counter(
    'droppedError',
    'balance.fail',
    ({ reason }) => !['timeout', 'overload', 'rate-limit'].includes(String(reason)),
  ),
  counter('droppedOverload', 'balance.fail', ({ reason }) => reason === 'overload'),
  counter('droppedRateLimit', 'balance.fail', ({ reason }) => reason === 'rate-limit'),
  counter('requestRetries', 'balance.retry'),
  foldMetric('throughputPerS', requestsRecord, (requests) => over(requests.done * SECOND, elapsed(requests))),
  foldMetric('requestsInSystemMean', requestsRecord, (requests) => over(requests.area, elapsed(requests))),
  meanDelayMetric('latencyMeanMs'),
  delayPercentileMetric('latencyP50Ms', 50),
  delayPercentileMetric('latencyP90Ms', 90),
  delayPercentileMetric('latencyP99Ms', 99),
  recentMetric('latencyLatelyP50Ms', ({ delayP50Ms }) => delayP50Ms),
  recentMetric('latencyLatelyP99Ms', ({ delayP99Ms }) => delayP99Ms),
  recentMetric('failedLatelyPercent', ({ reliability }) => (reliability === null ? null : 100 * (1 - reliability))),
  ...waitingMetrics,
  foldMetric('waitMeanMs', workRecord, ({ waitSum, served }) => over(waitSum / MILLISECOND, served)),
  foldMetric('utilisation', workRecord, utilisation),
  foldMetric('fairnessOfRequests', workRecord, fairness),
  foldMetric('keysMoved', workRecord, ({ moved }) => moved),
];
