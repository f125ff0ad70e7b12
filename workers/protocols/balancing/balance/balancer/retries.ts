/** Decides whether, where and when a request is retried after a failed attempt. */
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { partitionPoint } from '../../../../core/util/binary-search.ts';
import { judgeRetry } from '../../../shared/requests/calls.ts';
import { balancerWith, knownWith } from '../copies.ts';
import { connectionFailures, type Failure } from '../programs.ts';
import type { BalancerConfig, BalancerState, ForwardedRequest, PendingRetry, Process, Status } from '../state.ts';
import { goesByKey } from './choosing.ts';
import { countAttempt } from './fails.ts';
import { dispatchRequest, replyToClient } from './forwarding.ts';
import { traced } from './traced.ts';

/** How an attempt has failed, and the status that the client gets if there is no retry. */
export type Failed = { readonly failure: Failure; readonly status: Status; readonly queue: number };

/**
 * The maximum number of attempts for one request. With `retryAt: untried`, `attempts` is capped at the number of
 * servers that have a positive weight and are not draining; servers that are down still count.
 */
function attemptsAllowed({ attempts, retryAt, draining }: BalancerConfig, { servers }: BalancerState): number {
  if (retryAt !== 'untried') return attempts;
  return Math.min(attempts, servers.filter(({ server, weight }) => weight > 0 && !draining.includes(server)).length);
}

/** The rule that forbids a retry although attempts are left, if any. */
function ruleAgainstRetry({ config, now }: Process, asked: ForwardedRequest, failure: Failure) {
  const isWrite = asked.context?.write ?? asked.bytes > 0;
  const wasSent = failure !== 'refused' && failure !== 'connect-timeout';
  if (!config.retryOn.includes(failure)) return 'failure';
  if (isWrite && wasSent && !config.retryWrites) return 'write';
  return config.retryTime > 0 && now - (asked.history?.since ?? asked.at) >= config.retryTime ? 'time' : null;
}

/**
 * Handles a failed attempt: retries the request if the retry rules, the attempt limit and the retry budget allow it,
 * and otherwise returns an error to the client.
 */
export function failedAt(self: Process, before: BalancerState, asked: ForwardedRequest, failed: Failed): BalancerState {
  const { config } = self;
  const { client, request, attempt } = asked;
  const { failure, status, queue } = failed;
  const target = config.servers[asked.server]!;
  const attempts = attemptsAllowed(config, before);
  const rule = attempt < attempts ? ruleAgainstRetry(self, asked, failure) : 'attempts';
  const isResponse = connectionFailures.every((each) => each !== failure);
  // nginx counts an error response as a server failure only if nginx does not pass that response on to the client.
  const state = countAttempt(self, before, asked.server, rule === null || !isResponse);
  if (rule !== null) {
    const args = { node: self.id, client, request, target, status, attempts, form: rule } as const;
    if (attempts > 1) self.note('balance.final', traced(args, asked));
    return replyToClient(self, state, asked, status, target, queue);
  }
  const retries = state.retrying + state.again.length;
  const load = { attempt, retrying: retries, others: state.underway.size + state.waiting.size };
  const { isAllowed, allowed, delay } = judgeRetry(self, config, load, ['back-off', client, request, attempt]);
  if (!isAllowed && !self.bug('no-retry-budget')) {
    self.note('balance.budget', traced({ node: self.id, client, request, retries, allowed }, asked));
    return replyToClient(self, state, asked, status, target, queue);
  }
  const again = retryFor(self, state, asked, failure, delay);
  self.note(
    'balance.retry',
    traced(
      {
        node: self.id,
        client,
        request,
        attempt: attempt + 1,
        attempts,
        target,
        status,
        delay: (again.due - self.now) / MILLISECOND,
        retries: retries + 1,
        allowed: allowed === Infinity ? '∞' : allowed,
        ...(config.like !== 'generic' && { form: connectionFailures.find((each) => each === failure) ?? 'status' }),
      },
      asked,
    ),
  );
  return withRetry(self, state, again);
}

/**
 * Whether a retry goes to another server, by HAProxy's rule (stream_choose_redispatch). That rule counts retries, and
 * the number of the next retry equals `attempt`.
 */
function isRedispatched(config: BalancerConfig, state: BalancerState, { server, attempt }: ForwardedRequest): boolean {
  const { redispatch, attempts, sticky } = config;
  const every = redispatch < 0 ? attempts + redispatch : redispatch;
  const isFree = !sticky && !goesByKey(state.policy) && primariesUp(state) > 1;
  return !state.servers[server]!.healthy || isFree || (every > 0 && attempt % every === 0);
}

function primariesUp({ open, servers }: BalancerState): number {
  return open.filter((index) => !servers[index]!.isBackup).length;
}

/**
 * HAProxy's delay before a retry: a constant time after a refused connection if the retry is likely to reach the same
 * server, and otherwise none.
 */
function haproxyDelay({ backOff, connectTimeout }: BalancerConfig, failure: Failure, mayRepeat: boolean): Nanoseconds {
  return failure === 'refused' && mayRepeat ? Math.min(backOff, connectTimeout || Infinity) : 0;
}

function retryFor(
  self: Process,
  state: BalancerState,
  asked: ForwardedRequest,
  failure: Failure,
  backOff: Nanoseconds,
): PendingRetry {
  const { retryAt, like } = self.config;
  const { client, request, key, demand, bytes, answer, context, server } = asked;
  const stays = retryAt === 'same' || (retryAt === 'other' && !isRedispatched(self.config, state, asked));
  const due =
    self.now + (like === 'haproxy' ? haproxyDelay(self.config, failure, stays || primariesUp(state) <= 1) : backOff);
  const history = { tried: [...(asked.history?.tried ?? []), server], since: asked.history?.since ?? asked.at };
  const attempt = asked.attempt + 1;
  const again = { client, request, key, demand, bytes, answer, asked: asked.asked, attempt, due, context, history };
  return stays ? { ...again, staysAt: server } : again;
}

function withRetry(self: Process, state: BalancerState, retry: PendingRetry): BalancerState {
  const known = retry.staysAt === undefined ? undefined : state.servers[retry.staysAt];
  const servers = known ? state.servers.with(known.index, knownWith(known, { bound: known.bound + 1 })) : state.servers;
  const place = partitionPoint(state.again, ({ due }) => due <= retry.due);
  const after = balancerWith(state, { servers, again: state.again.toSpliced(place, 0, retry) });
  planRetry(self, after);
  return after;
}

function planRetry(self: Process, { again }: BalancerState): void {
  if (again[0]) self.setTimer('retry', Math.max(0, again[0].due - self.now));
}

export function sendDueRetries(self: Process, state: BalancerState): BalancerState {
  const due = state.again.slice(
    0,
    partitionPoint(state.again, (again) => again.due <= self.now),
  );
  const waiting = balancerWith(state, { again: state.again.slice(due.length) });
  planRetry(self, waiting);
  return due.reduce((current, again) => dispatchRequest(self, current, again), waiting);
}
