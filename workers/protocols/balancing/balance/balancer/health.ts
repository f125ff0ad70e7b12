/**
 * Active health checks: a server that answers them is healthy. The generic balancer checks all servers at once. When it
 * imitates a real program (`like`), each server has its own schedule, and the interval counts from the end of that
 * server's last check.
 */
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { emptyNumberMap } from '../../../../core/util/number-map.ts';
import { balancerWith, knownWith } from '../copies.ts';
import { isEjected, updateAvailableServers, serverWeight } from './available.ts';
import { handshakeWith } from './connecting.ts';
import { noFails } from './fails.ts';
import { readmitServer } from './outliers.ts';
import type { BalancerConfig, BalancerState, Known, Process } from '../state.ts';

/** A balancer's initial record of a server. */
export function knowsNothing(config: BalancerConfig, index: number, now: Nanoseconds): Known {
  const { like, healthInterval, servers } = config;
  // HAProxy spreads the servers' first health checks over one interval; Envoy checks all servers at once.
  const firstCheck = now + (like === 'haproxy' ? Math.floor((healthInterval * index) / servers.length) : 0);
  return {
    index,
    server: config.servers[index]!,
    weight: serverWeight(config, index),
    active: 0,
    picked: 0,
    queue: 0,
    latency: 0,
    latencyAt: 0,
    healthy: true,
    checked: 0,
    streak: 0,
    errors: 0,
    ejectedUntil: 0,
    ejections: 0,
    returnedAt: -1,
    since: -1,
    isBackup: config.backups.includes(servers[index]!),
    penalty: 0,
    bound: 0,
    changed: 0,
    fails: noFails,
    backlog: emptyNumberMap(),
    check: { at: firstCheck - healthInterval, hasPassed: false },
  };
}

/**
 * Schedules the next health checks.
 * @param last when the last checks were sent
 */
export function planChecks(self: Process, last: Nanoseconds, servers: readonly Known[]): void {
  const { healthInterval, like } = self.config;
  if (like !== 'generic') for (const known of servers) planCheck(self, known);
  else if (healthInterval > 0) self.setTimer('health', Math.max(0, last + healthInterval - self.now), true);
  else self.clearTimer('health');
}

function isChecked({ roster }: Process, { scale }: BalancerState, { index, server }: Known): boolean {
  return index < scale.ready && !roster?.dismissed.includes(server);
}

/** Sends a health check to every server. A check that is still unanswered at the next round has failed. */
export function checkAll(self: Process, before: BalancerState): BalancerState {
  // A TCP check needs no answer: the operating system accepts a connection for a frozen process too.
  const state = (self.config.healthCheck === 'tcp' ? before.servers : [])
    .filter(({ server, checked }) => checked > 0 && self.handshake?.(server) === 'accepted')
    .reduce((heard, { index, checked, queue }) => checkAnswered(self, heard, index, checked, queue), before);
  const number = state.checks + 1;
  const servers = state.servers.map((known, index) =>
    isChecked(self, state, known)
      ? knownWith(known.checked > 0 ? failed(self, known, index) : known, { checked: number })
      : known,
  );
  for (const { server } of servers.filter((known) => isChecked(self, state, known))) {
    self.sendInBackground(server, { kind: 'HealthCheck', number });
  }
  planChecks(self, self.now, servers);
  return updateAvailableServers(self, state, balancerWith(state, { servers, checks: number, checkedAt: self.now }));
}

function planCheck(self: Process, { index, checked, check }: Known): void {
  const { healthInterval, healthTimeout } = self.config;
  const wait = (checked > 0 && healthTimeout) || healthInterval;
  if (healthInterval > 0) self.setTimer(`check:${index}`, Math.max(0, check.at + wait - self.now), true);
  else self.clearTimer(`check:${index}`);
}

/** Handles a server's health-check timer: either the pending check has timed out, or the next check is due. */
export function checkOne(self: Process, state: BalancerState, index: number): BalancerState {
  const known = state.servers[index]!;
  if (known.checked > 0) return checkFailed(self, state, index);
  const isRunning = isChecked(self, state, known);
  const number = state.checks + 1;
  const begun = { ...known, checked: isRunning ? number : 0, check: { ...known.check, at: self.now } };
  const after = { ...state, checks: number, servers: state.servers.with(index, begun) };
  planCheck(self, begun);
  const handshake = isRunning ? handshakeWith(self, index) : 'unanswered';
  if (handshake === 'unanswered') return after;
  self.sendInBackground(known.server, { kind: 'HealthCheck', number });
  const isPassed = handshake === 'accepted' && self.config.healthCheck === 'tcp';
  return isPassed ? checkAnswered(self, after, index, number, known.queue) : after;
}

/**
 * Records a failed health check. Only for a balancer that imitates a real program (`like`), where each server is
 * checked on its own schedule.
 */
export function checkFailed(self: Process, state: BalancerState, index: number): BalancerState {
  const known = state.servers[index]!;
  if (known.checked === 0 || self.config.like === 'generic') return state;
  const ended = { ...failed(self, known, index), checked: 0, check: { ...known.check, at: self.now } };
  planCheck(self, ended);
  const after = { ...state, servers: state.servers.with(index, ended) };
  return ended.healthy === known.healthy ? after : updateAvailableServers(self, state, after);
}

function failed(self: Process, known: Known, index: number): Known {
  const { like, unhealthyAfter } = self.config;
  const streak = known.healthy ? known.streak + 1 : 0;
  // HAProxy and Envoy mark a server down at its first failure if it has never passed a check.
  const isUnproven = like !== 'generic' && !known.check.hasPassed;
  if (!known.healthy || (streak < unhealthyAfter && !isUnproven)) return { ...known, streak };
  const args = { node: self.id, server: index, target: known.server, failures: streak };
  self.note('balance.down', streak < unhealthyAfter ? { ...args, form: 'first' } : args);
  return { ...known, healthy: false, streak: 0 };
}

export function checkAnswered(
  self: Process,
  state: BalancerState,
  index: number,
  number: number,
  queue: number,
): BalancerState {
  const known = state.servers[index];
  if (!known || known.checked !== number) return state;
  const streak = known.healthy ? 0 : known.streak + 1;
  const isBack = !known.healthy && streak >= self.config.healthyAfter;
  if (isBack) {
    self.note('balance.up', { node: self.id, server: index, target: self.config.servers[index]!, answers: streak });
  }
  const after = knownWith(known, {
    checked: 0,
    queue,
    streak: isBack ? 0 : streak,
    check: { at: self.now, hasPassed: true },
    ...(isBack && { healthy: true, since: self.now, changed: state.changes + 1 }),
  });
  if (self.config.like !== 'generic') planCheck(self, after);
  // A passed health check ends an outlier ejection, even if requests still fail at that server (Envoy,
  // successful_active_health_check_uneject_host).
  const isPardoned = after.healthy && isEjected(after);
  const heard = balancerWith(state, {
    changes: state.changes + 1,
    servers: state.servers.with(index, isPardoned ? readmitServer(self, after, 'balance.readmit') : after),
  });
  return isBack || isPardoned ? updateAvailableServers(self, state, heard) : heard;
}
