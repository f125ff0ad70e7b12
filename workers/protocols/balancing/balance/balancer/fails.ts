/**
 * Passive health checks as in nginx (ngx_http_upstream_round_robin.c): `max_fails` failed attempts suspend a server for
 * `fail_timeout`. Then one request tries it, and a success forgets the failures. nginx compares whole seconds of its
 * clock, so a suspension lasts up to a second longer.
 */
import { SECOND } from '../../../../core/model/time.ts';
import { balancerWith, knownWith } from '../copies.ts';
import type { BalancerConfig, BalancerState, Fails, Process } from '../state.ts';
import { updateAvailableServers } from './available.ts';
import type { Chosen } from './choosing.ts';

export const noFails: Fails = {
  count: 0,
  failedAt: -Number.MAX_SAFE_INTEGER,
  checkedAt: -Number.MAX_SAFE_INTEGER,
  isSuspended: false,
};

const secondAt = ({ now }: Process): number => Math.floor(now / SECOND);
const valueFor = (values: readonly number[], index: number): number => values[index] ?? values.at(-1)!;

/** A server's `max_fails`; 0: failures are not counted. A sole server is never suspended. */
function failsAllowed({ maxFails, servers }: BalancerConfig, index: number): number {
  return servers.length === 1 ? 0 : valueFor(maxFails, index);
}

/** The first whole second of the clock at which a server's `failTimeout` has passed. */
function endOfWait({ failTimeout }: BalancerConfig, { checkedAt }: Fails, index: number): number {
  return checkedAt + Math.floor(valueFor(failTimeout, index) / SECOND) + 1;
}

/** Updates a server's failure record, and suspends or readmits the server accordingly. */
function withFails(self: Process, state: BalancerState, index: number, changes: Partial<Fails>): BalancerState {
  const known = state.servers[index]!;
  const fails = { ...known.fails, ...changes };
  const allowed = failsAllowed(self.config, index);
  const end = endOfWait(self.config, fails, index);
  const isSuspended = allowed > 0 && fails.count >= allowed && secondAt(self) < end;
  const servers = state.servers.with(index, knownWith(known, { fails: { ...fails, isSuspended } }));
  const left = end * SECOND - self.now;
  if (isSuspended) self.setTimer(`resume:${index}`, left, true);
  if (isSuspended === known.fails.isSuspended) return balancerWith(state, { servers });
  const about = { node: self.id, server: index, target: known.server, fails: fails.count };
  if (isSuspended) {
    const isTrial = fails.count === known.fails.count;
    self.note('balance.suspend', { ...about, allowed, seconds: left / SECOND, ...(isTrial && { form: 'trial' }) });
  } else {
    self.clearTimer(`resume:${index}`);
    self.note('balance.resume', fails.count === 0 ? { ...about, form: 'answered' } : about);
  }
  return updateAvailableServers(self, state, balancerWith(state, { servers }));
}

/** Checks a server's suspension again after time has passed or the settings have changed. */
export function reviewFails(self: Process, state: BalancerState, index: number): BalancerState {
  return state.servers[index]!.fails.count === 0 ? state : withFails(self, state, index, {});
}

/**
 * Updates nginx's passive health checks after a server was chosen. Failures lower a server's weight, and each server
 * that the policy considered now regains 1 of it. If the chosen server's `failTimeout` has passed, this request is its
 * trial request, and the timeout starts again.
 */
export function countChoice(self: Process, state: BalancerState, { server, weighed = [] }: Chosen): BalancerState {
  const { config } = self;
  if (config.maxFails.length === 1 && config.maxFails[0] === 0) return state;
  let after = state;
  for (const { index, penalty = 0 } of weighed) {
    if (penalty === 0) continue;
    const recovering = knownWith(after.servers[index]!, { penalty: Math.max(0, penalty - 1) });
    after = balancerWith(after, { servers: after.servers.with(index, recovering) });
  }
  const isDue = secondAt(self) >= endOfWait(config, after.servers[server]!.fails, server);
  return isDue ? withFails(self, after, server, { checkedAt: secondAt(self) }) : after;
}

export function countAttempt(self: Process, state: BalancerState, index: number, hasFailed: boolean): BalancerState {
  const known = state.servers[index]!;
  const { count, failedAt, checkedAt } = known.fails;
  if (!hasFailed) return count > 0 && failedAt < checkedAt ? withFails(self, state, index, { count: 0 }) : state;
  const allowed = failsAllowed(self.config, index);
  if (allowed === 0) return state;
  const penalty = Math.min(known.weight, known.penalty + Math.floor(known.weight / allowed));
  const lighter = balancerWith(state, { servers: state.servers.with(index, knownWith(known, { penalty })) });
  return withFails(self, lighter, index, { count: count + 1, failedAt: secondAt(self), checkedAt: secondAt(self) });
}
