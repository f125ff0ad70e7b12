/** Charts by server: queue length, share of the requests, and overload. */
import { isNote, type Note } from '../../../../core/model/note.ts';
import type { Chart, ChartFold, ChartLine, ChartWarning } from '../../../../core/model/presentation/chart.ts';
import type { Effect, TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView, Fold } from '../../../../core/model/invariant.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isGrowing } from '../../../../core/model/work/queue.ts';
import { countAt, mergedCounts, noCounts, plus, withCount, type Counts } from '../../../../core/util/counts.ts';
import { commonConfig, stateAt } from '../world-view.ts';
import { latestSlices, slicesAt, slicesOf, type Slices } from '../../../../core/model/presentation/slices.ts';
import type { Message, ServerState } from '../state.ts';

/** One time slice, by server index: the peak queue length, and the requests sent there. */
type Slice = { readonly waiting: Counts; readonly picks: Counts };

type Seen = {
  /** The name of each server, by its index; empty until the server has appeared in a note. */
  readonly names: readonly NodeId[];
  readonly waiting: Counts;
  readonly picks: Counts;
  readonly slices: Slices<Slice>;
  /** The time of the last intervention. */
  readonly changedAt: Nanoseconds | null;
};

/** The maximum number of time slices stored. With many servers it is lowered, so that slices × servers ≤ `KEPT`. */
const SLICES = 256;
const KEPT = 16_384;
const LINES = 16;
const BARS = 32;
/** The windows over which overload is judged: the longer one is more reliable, the shorter one reacts sooner. */
const WINDOWS = [5 * SECOND, SECOND];

const nothing: Seen = {
  names: [],
  waiting: noCounts,
  picks: noCounts,
  slices: slicesOf<Slice>({ waiting: noCounts, picks: noCounts }),
  changedAt: null,
};

function slicesNow({ names, waiting, slices }: Seen, time: Nanoseconds): Slices<Slice> {
  const most = Math.min(SLICES, 2 * Math.max(4, Math.floor(KEPT / names.length / 2)));
  return slicesAt(slices, time, most, {
    fresh: () => ({ waiting, picks: noCounts }),
    merged: (a, b) => ({
      waiting: mergedCounts(a.waiting, b.waiting, Math.max),
      picks: mergedCounts(a.picks, b.picks, plus),
    }),
  });
}

function see(value: Seen, event: TapeEvent): Seen {
  let seen = event.input.kind === 'intervention' ? { ...value, changedAt: event.time } : value;
  if (event.input.kind === 'wait' && event.effects.some(holdsRequest)) seen = withUnread(seen, event);
  for (const effect of event.effects) {
    if (isNote(effect)) seen = noted(seen, event.time, effect);
    else if ((effect.kind === 'node' && !effect.up) || effect.kind === 'removed-node') {
      seen = waitingAt(seen, event.time, seen.names.indexOf(effect.node), 0);
    }
  }
  return seen;
}

function noted(seen: Seen, time: Nanoseconds, { key, args }: Note): Seen {
  switch (key) {
    case 'balance.pick':
      return picked(called(seen, args.server, args.target), time, args.server);
    case 'balance.queue':
    case 'balance.serve':
    case 'balance.check':
    case 'balance.checked':
      return waitingAt(called(seen, args.server, args.node), time, args.server, args.waiting);
    default:
      return seen;
  }
}

function called(seen: Seen, index: number, name: NodeId): Seen {
  if (seen.names[index] === name) return seen;
  const names = seen.names.slice();
  while (names.length <= index) names.push('');
  names[index] = name;
  return { ...seen, names };
}

const raised = (counts: Counts, index: number): Counts => withCount(counts, index, countAt(counts, index) + 1);

function picked(seen: Seen, time: Nanoseconds, index: number): Seen {
  const slices = slicesNow(seen, time);
  const current = { ...slices.current, picks: raised(slices.current.picks, index) };
  return { ...seen, picks: raised(seen.picks, index), slices: { ...slices, current } };
}

/** @param index -1 for a node that is no known server */
function waitingAt(seen: Seen, time: Nanoseconds, index: number, count: number): Seen {
  if (index < 0 || countAt(seen.waiting, index) === count) return seen;
  const slices = slicesNow(seen, time);
  const peaks = slices.current.waiting;
  const current = {
    ...slices.current,
    waiting: count > countAt(peaks, index) ? withCount(peaks, index, count) : peaks,
  };
  return { ...seen, waiting: withCount(seen.waiting, index, count), slices: { ...slices, current } };
}

const holdsRequest = (effect: Effect): boolean =>
  effect.kind === 'flight' && (effect.message as Message).kind === 'Request';

/** A paused server writes no note, while its requests wait unread. */
function withUnread(seen: Seen, { time, node }: TapeEvent): Seen {
  const index = node === null ? -1 : seen.names.indexOf(node);
  return index < 0 ? seen : waitingAt(seen, time, index, countAt(seen.waiting, index) + 1);
}

function serverAt(worldView: WorldView, node: NodeId): ServerState | null {
  const state = stateAt(worldView, node);
  return state?.role === 'server' ? state : null;
}

/** The indices of the `most` greatest values, in ascending order of index. */
function topOf(indices: readonly number[], most: number, numberOf: (index: number) => number): readonly number[] {
  const ordered = indices.toSorted((a, b) => numberOf(b) - numberOf(a) || a - b);
  return ordered.slice(0, most).sort((a, b) => a - b);
}

function waitingOf({ names, waiting, slices: { step, past, current } }: Seen, time: Nanoseconds): Chart {
  const all = [...past, current];
  const peaks = all.reduce((most, slice) => mergedCounts(most, slice.waiting, Math.max), waiting);
  const known = names.flatMap((name, index) => (name === '' ? [] : [index]));
  const lines = topOf(known, LINES, (index) => countAt(peaks, index)).map((index): ChartLine => {
    const values = all.map((slice) => countAt(slice.waiting, index));
    const points = values.flatMap((value, at) =>
      at > 0 && values[at - 1] === value ? [] : [[at * step, value] as const],
    );
    return { name: names[index]!, points: [...points, [time, countAt(waiting, index)]] };
  });
  return { kind: 'lines', id: 'waiting', title: { key: 'balance.chart.waiting' }, unit: 'count', warned: true, lines };
}

/**
 * All configured servers, and how many of them (`ready`, counted from the first) the autoscaler has put in service.
 * Without autoscaling, all are in service.
 */
function poolOf(worldView: WorldView): { readonly servers: readonly NodeId[]; readonly ready: number } {
  const config = commonConfig(worldView);
  const states = (config?.balancers ?? []).map((node) => stateAt(worldView, node));
  const ready = states.flatMap((state) => (state?.role === 'balancer' ? [state.scale.ready] : []));
  return { servers: config?.servers ?? [], ready: ready.length === 0 ? Infinity : Math.max(...ready) };
}

function sharesOf({ picks }: Seen, worldView: WorldView): Chart {
  const { servers, ready } = poolOf(worldView);
  const canServe = (node: NodeId, index: number): boolean => index < ready && !worldView.isPaused(node);
  const rates = servers.map((node, index) => (canServe(node, index) ? (serverAt(worldView, node)?.rate ?? 0) : 0));
  const present = servers.flatMap((_node, index) => (index < ready || countAt(picks, index) > 0 ? [index] : []));
  const count = present.reduce((sum, index) => sum + countAt(picks, index), 0);
  const rate = rates.reduce(plus, 0);
  const bars = topOf(present, BARS, (index) => countAt(picks, index)).map((index) => {
    const bar = { node: servers[index]!, part: count === 0 ? 0 : countAt(picks, index) / count };
    return rate === 0 ? bar : { ...bar, capacity: rates[index]! / rate };
  });
  return { kind: 'shares', id: 'shares', title: { key: 'balance.chart.shares' }, count, bars };
}

/** `factor`: how many times as much a server gets as it serves. */
type Overload = { readonly node: NodeId; readonly factor: number };

/** The servers that get more than they can serve in the time window, so that their queue grows or overflows. */
function overloadedIn(
  window: Nanoseconds,
  { names, waiting, slices: all }: Seen,
  time: Nanoseconds,
  worldView: WorldView,
): readonly Overload[] {
  const { from, slices } = latestSlices(all, time, window);
  const seconds = (time - from) / SECOND;
  const gets = slices.reduce((sum, { picks }) => mergedCounts(sum, picks, plus), noCounts);
  const queueLimit = commonConfig(worldView)?.queueLimit ?? Infinity;
  return names.flatMap((node, index) => {
    const serves = serverAt(worldView, node)?.rate ?? 0;
    const arrivals = countAt(gets, index);
    const excess = arrivals - serves * seconds;
    const overflows = slices.some((slice) => countAt(slice.waiting, index) >= queueLimit);
    const growth = overflows ? excess : countAt(waiting, index) - countAt(slices[0]!.waiting, index);
    return serves > 0 && excess > 0 && isGrowing(growth, arrivals)
      ? [{ node, factor: arrivals / seconds / serves }]
      : [];
  });
}

/** The load before an intervention is no guide to the load after it, so only the shortest window may span one. */
function windowsAt({ changedAt }: Seen, time: Nanoseconds): readonly Nanoseconds[] {
  return WINDOWS.filter((window) => changedAt === null || window <= time - changedAt || window === WINDOWS.at(-1));
}

/** One warning for each overloaded server, the worst first. */
function warnings(seen: Seen, time: Nanoseconds, worldView: WorldView): readonly ChartWarning[] {
  const all = windowsAt(seen, time).flatMap((window) => overloadedIn(window, seen, time, worldView));
  const each = all.filter(({ node }, at) => all.findIndex((other) => other.node === node) === at);
  each.sort((a, b) => b.factor - a.factor);
  const others = each.length > 1 && { also: { key: 'balance.warning.others', args: { count: each.length - 1 } } };
  return each.map(({ node }) => ({ key: 'balance.warning.overloaded', args: { node }, ...others }));
}

const record: Fold<Seen> = {
  on: ['balance.pick', 'balance.queue', 'balance.serve', 'balance.check', 'balance.checked', 'intervention', 'wait'],
  initial: nothing,
  step: see,
};

export const waitingChart: ChartFold<Seen> = {
  tab: { chart: 'waiting', name: 'balance.tab.waiting', place: 2 },
  ...record,
  read: (value, time) => ({ charts: [waitingOf({ ...value, slices: slicesNow(value, time) }, time)] }),
};

export const overloadWarnings: ChartFold<Seen> = {
  part: 'warnings',
  ...record,
  read(value, time, worldView) {
    const seen = { ...value, slices: slicesNow(value, time) };
    return { warnings: warnings(seen, time, worldView) };
  },
};

export const sharesChart: ChartFold<Seen> = {
  tab: { chart: 'shares', name: 'balance.tab.shares', place: 3 },
  ...record,
  read: (value, _time, worldView) => ({ charts: [sharesOf(value, worldView)] }),
};
