/**
 * HAProxy's queues for requests that wait while servers are at their connection limit: one queue per server, and a
 * shared queue for requests that any server may take.
 */
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { numberMapFirst, numberMapRemove, numberMapSet } from '../../../../core/util/number-map.ts';
import { balancerWith, knownWith } from '../copies.ts';
import type { Backlog, BalancerConfig, BalancerState, Known, PendingRetry, Process } from '../state.ts';
import { serverHasRoom } from './available.ts';
import { traced } from './traced.ts';

export const ANY_SERVER = -1;

function backlogFor(state: BalancerState, server: number): Backlog {
  return (state.servers[server] ?? state).backlog;
}

function withBacklog(state: BalancerState, server: number, backlog: Backlog): BalancerState {
  const more = backlog.size - backlogFor(state, server).size;
  const backlogged = state.backlogged + more;
  const known = state.servers[server];
  if (!known) return balancerWith(state, { backlog, backlogged });
  const servers = state.servers.with(server, knownWith(known, { backlog, bound: known.bound + more }));
  return balancerWith(state, { servers, backlogged });
}

export function addToBacklog(self: Process, state: BalancerState, asked: PendingRetry, server: number): BalancerState {
  const place = state.streams + 1;
  const backlog = numberMapSet(backlogFor(state, server), place, { asked, place, at: self.now });
  const args = { node: self.id, client: asked.client, request: asked.request, waiting: backlog.size };
  const target = self.config.servers[server];
  self.note('balance.backlog', traced(target === undefined ? args : { ...args, form: 'server', target }, asked));
  const after = withBacklog(balancerWith(state, { streams: place }), server, backlog);
  planBacklogTimeout(self, after);
  return after;
}

export function takeFromBacklog(state: BalancerState, server: number): { asked: PendingRetry; rest: BalancerState } {
  const backlog = backlogFor(state, server);
  const { asked, place } = numberMapFirst(backlog)!;
  return { asked, rest: withBacklog(state, server, numberMapRemove(backlog, place)) };
}

const firstPlace = (backlog: Backlog): number => numberMapFirst(backlog)?.place ?? Infinity;

/**
 * Whether a server may take the oldest request of the shared queue. A primary server always may. A backup server may
 * only if it has finished a request or come up since that request was queued.
 */
function hasLookedAt({ isBackup, latencyAt, since }: Known, backlog: Backlog): boolean {
  return !isBackup || Math.max(latencyAt, since) >= numberMapFirst(backlog)!.at;
}

/**
 * Finds a queued request that can be forwarded now, and returns its queue (`from`) and its server (`to`); null if there
 * is none. A server with room takes the head of its own queue or of the shared queue, whichever is older. With
 * `retryAt: other`, requests queued for a server that is down may go to any server.
 */
export function nextInBacklogs(config: BalancerConfig, state: BalancerState): { from: number; to: number } | null {
  for (const known of state.servers) {
    const { index, backlog, healthy } = known;
    if (backlog.size > 0 && !healthy && !state.panic && config.retryAt === 'other') {
      return { from: index, to: ANY_SERVER };
    }
    if (!serverHasRoom(config, known)) continue;
    const isOlder = firstPlace(state.backlog) < firstPlace(backlog);
    const takesCommon = isOlder && state.open.includes(index) && hasLookedAt(known, state.backlog);
    if (takesCommon || backlog.size > 0) return { from: takesCommon ? ANY_SERVER : index, to: index };
  }
  return null;
}

/**
 * The queue that holds the oldest waiting request, and when that request times out; null if no request waits, or there
 * is no queue timeout.
 */
export function nextBacklogTimeout(
  { queueTimeout, connectTimeout }: BalancerConfig,
  state: BalancerState,
): { readonly from: number; readonly limit: Nanoseconds; readonly due: Nanoseconds } | null {
  const limit = queueTimeout || connectTimeout;
  if (limit === 0 || state.backlogged === 0) return null;
  const from = state.servers.reduce(
    (oldest, { index, backlog }) => (firstPlace(backlog) < firstPlace(backlogFor(state, oldest)) ? index : oldest),
    ANY_SERVER,
  );
  return { from, limit, due: numberMapFirst(backlogFor(state, from))!.at + limit };
}

export function planBacklogTimeout(self: Process, state: BalancerState): void {
  const next = nextBacklogTimeout(self.config, state);
  if (next) self.setTimer('backlog', Math.max(0, next.due - self.now));
  else self.clearTimer('backlog');
}
