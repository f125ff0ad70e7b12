/** Active health checks: who answers them is healthy. */
import type { Self } from '../../../../core/model/protocol.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { isEjected, reopened, weightOf } from './available.ts';
import { returned } from './outliers.ts';
import type { BalancerState, BalancerConfig, Known, Message, Timer } from '../state.ts';

type Process = Self<BalancerConfig, Message, Timer>;

/** What a balancer knows of a server before it has heard of it. */
export function knowsNothing(config: Pick<BalancerConfig, 'servers' | 'weights'>, index: number): Known {
  return {
    index,
    server: config.servers[index]!,
    weight: weightOf(config, index),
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
  };
}

/** @param last when the last ones went out */
export function planChecks(self: Process, last: Nanoseconds): void {
  const { healthInterval } = self.config;
  if (healthInterval > 0) self.setTimer('health', Math.max(0, last + healthInterval - self.now), true);
  else self.clearTimer('health');
}

/** A check that is not answered by the next one has failed. */
export function checkAll(self: Process, state: BalancerState): BalancerState {
  const number = state.checks + 1;
  const { ready } = state.scale;
  const servers = state.servers.map((known, index) =>
    index >= ready ? known : { ...(known.checked > 0 ? failed(self, known, index) : known), checked: number },
  );
  for (const server of self.config.servers.slice(0, ready)) {
    self.send(server, { kind: 'HealthCheck', number }, undefined, true);
  }
  planChecks(self, self.now);
  return reopened(self, state, { ...state, servers, checks: number, checkedAt: self.now });
}

function failed(self: Process, known: Known, index: number): Known {
  const streak = known.healthy ? known.streak + 1 : 0;
  if (!known.healthy || streak < self.config.unhealthyAfter) return { ...known, streak };
  self.note('balance.down', { node: self.id, server: index, target: self.config.servers[index]!, failures: streak });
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
  const after: Known = {
    ...known,
    checked: 0,
    queue,
    streak: isBack ? 0 : streak,
    ...(isBack && { healthy: true, since: self.now }),
  };
  // A passed check ends an ejection (Envoy, successful_active_health_check_uneject_host), whatever requests meet there.
  const isPardoned = after.healthy && isEjected(after);
  const heard: BalancerState = {
    ...state,
    servers: state.servers.with(index, isPardoned ? returned(self, after, 'balance.readmit') : after),
  };
  return isBack || isPardoned ? reopened(self, state, heard) : heard;
}
