/**
 * A program that competes for the lock, as `consul lock` does with the Go client (`api/lock.go`). Holder and waiters
 * watch the key with a blocking query. A holder whose query keeps failing lets go.
 */
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { ask, serverOf } from './requests.ts';
import type { AgentState, Process, Status, WatchStatus } from './state.ts';

/** The pause after an acquisition that failed although the key was free (`DefaultLockRetryTime`). */
const LOCK_RETRY = 5 * SECOND;
const SESSION_RETRY = SECOND;
/** `-monitor-retry`, and the pause before each retry. */
const [MONITOR_RETRIES, MONITOR_RETRY] = [3, SECOND];
/** An agent's ping interval on its connection to a server, and the timeout after which it closes it (yamux). */
const [KEEPALIVE_INTERVAL, KEEPALIVE_TIMEOUT] = [30 * SECOND, 10 * SECOND];
/** How long a request waits for a leader before it fails (`rpc_hold_timeout`). */
const HOLD_TIMEOUT = 7 * SECOND;

/** The time makes the id unique, also after a restart. */
export function openSession(self: Process, state: AgentState): AgentState {
  self.clearTimer('watch');
  self.setTimer('lock', self.config.sessionTtl / 2);
  const session = `${self.id}/${Math.floor(self.monotonic / MILLISECOND)}`;
  return ask(self, { ...state, session, holds: false, watch: null }, 'session');
}

/** The servers refuse a session for a machine that the catalogue still lists as failed. */
export function opened(self: Process, state: AgentState, status: Status): AgentState {
  if (status === 'OK') return ask(self, state, 'acquire');
  self.setTimer('session', SESSION_RETRY);
  return state;
}

export function renewed(self: Process, state: AgentState, status: Status): AgentState {
  if (status === 'OK') return state;
  self.note('consul.session-lost', { node: self.id, key: self.config.lock });
  return openSession(self, state);
}

export function acquired(self: Process, state: AgentState, status: Status): AgentState {
  if (status === 'REFUSED') {
    self.setTimer('acquire', LOCK_RETRY);
    return state;
  }
  const holds = status === 'OK';
  if (holds !== state.holds) {
    self.note('consul.lock', { node: self.id, key: self.config.lock, ...(!holds && { form: 'refused' }) });
  }
  return sendWatch(self, { ...state, holds, watch: null });
}

/** Begins a blocking query, or repeats it: the repetition models the keepalive of its connection. */
function sendWatch(self: Process, state: AgentState): AgentState {
  const { session, holds } = state;
  const watch = state.watch ?? { number: state.number, since: null, failures: 0 };
  const head = { number: watch.number, client: self.id, forwarded: false };
  self.send(serverOf(self, state), { kind: 'Watch', ...head, key: self.config.lock, session: session!, holds });
  self.setTimer('watch', Math.min(self.config.timeout, KEEPALIVE_TIMEOUT));
  return { ...state, watch: { ...watch, since: watch.since ?? self.monotonic, isSent: true } };
}

/** The program is no longer sure of the lock, and asks for it anew. */
function letGo(self: Process, state: AgentState, form: 'refused' | 'unreachable'): AgentState {
  if (state.holds) self.note('consul.lock', { node: self.id, key: self.config.lock, form });
  self.clearTimer('watch');
  return ask(self, { ...state, holds: false, watch: null }, 'acquire');
}

/** @param patience how long the agent keeps trying before the program gets an error */
function watchFailed(self: Process, state: AgentState, patience: Nanoseconds): AgentState {
  const watch = state.watch!;
  const isError = self.monotonic - (watch.since ?? self.monotonic) >= patience;
  const failures = watch.failures + (isError ? 1 : 0);
  if (state.holds && failures > MONITOR_RETRIES) return letGo(self, state, 'unreachable');
  self.setTimer('watch', MONITOR_RETRY);
  const since = isError ? null : watch.since;
  return { ...state, server: state.server + 1, watch: { ...watch, since, failures, isSent: false } };
}

export function expireWatch(self: Process, state: AgentState): AgentState {
  if (!state.watch?.isSent) return sendWatch(self, state);
  // Once a connection has failed, an agent that knows no living server does not try another one.
  const isAlone = state.watch.failures > 0 && self.config.servers.every((server) => state.gone.includes(server));
  return watchFailed(self, state, isAlone ? 0 : KEEPALIVE_TIMEOUT);
}

export function watchAnswered(self: Process, state: AgentState, status: WatchStatus): AgentState {
  if (status === 'CHANGED') return letGo(self, state, 'refused');
  if (status !== 'WAITING') return watchFailed(self, state, status === 'NO_LEADER' ? HOLD_TIMEOUT : 0);
  self.setTimer('watch', KEEPALIVE_INTERVAL);
  return { ...state, watch: { ...state.watch!, since: null, failures: 0, isSent: false } };
}

/** A released lock is free at once: the lock-delay applies only to a session that ends while it holds the lock. */
export function resign(self: Process, state: AgentState): AgentState {
  if (state.holds) self.note('consul.lock', { node: self.id, key: self.config.lock, form: 'released' });
  return ask(self, { ...state, holds: false, watch: null }, 'release', 'destroy');
}
