/**
 * Autoscaling by request rate, like the Kubernetes Horizontal Pod Autoscaler: desired = ⌈requests per second / target⌉.
 * The first servers in the list are active, and the rest are on standby. Each balancer counts only its own requests, so
 * autoscaling is meant for a single balancer.
 */
import {
  countReplicas,
  desiredReplicas,
  finishStartups,
  firstReplicas,
  rescale,
  usualScaleUp,
} from '../../../shared/requests/autoscaler.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { BalancerState, Process, Scale } from '../state.ts';

/** The initial replica count: `scaleMin` with autoscaling, otherwise all servers. */
export function startScale(self: Process): Scale {
  const { scaleTarget, scaleMin, servers } = self.config;
  return begun(self, scaleTarget === 0 ? servers.length : Math.min(servers.length, scaleMin));
}

function begun(self: Process, ready: number): Scale {
  const { scaleTarget, scaleInterval } = self.config;
  if (scaleTarget === 0) self.clearTimer('scale');
  else self.setTimer('scale', scaleInterval, true);
  self.clearTimer('boot');
  return { on: scaleTarget > 0, requests: 0, syncedAt: self.now, ...firstReplicas(ready, self.now) };
}

/** Applies changed settings to the autoscaler. Switching autoscaling on or off makes all servers ready. */
export function reconfigureScale(self: Process, scale: Scale): Scale {
  const { scaleTarget, scaleInterval, servers } = self.config;
  if (scaleTarget > 0 !== scale.on) return begun(self, servers.length);
  if (scale.on) self.setTimer('scale', Math.max(0, scale.syncedAt + scaleInterval - self.now), true);
  return scale;
}

/** The autoscaler's periodic step: adds or removes servers to match the request rate since the previous step. */
export function syncScale(self: Process, state: BalancerState): BalancerState {
  const { scale } = state;
  const { scaleTarget, scaleInterval, scaleTolerance, scaleDownWindow, scaleMin, scaleMax, bootTime, servers } =
    self.config;
  if (!scale.on) return state;
  self.setTimer('scale', scaleInterval, true);
  const elapsed = self.now - scale.syncedAt;
  if (elapsed === 0) return state;
  const current = countReplicas(scale);
  const wanted = desiredReplicas(
    { ...scale, ready: current, starting: [] },
    current,
    (scale.requests * SECOND) / elapsed / scaleTarget,
    scaleTolerance,
  );
  const max = Math.min(servers.length, scaleMax === 0 ? Infinity : scaleMax);
  const rules = { min: scaleMin, max, stabilisation: scaleDownWindow, startup: bootTime, scaleUp: usualScaleUp };
  const { replicas, least, most } = rescale(scale, wanted, rules, self.now);
  const count = countReplicas(replicas);
  const synced: Scale = { ...scale, ...replicas, requests: 0, syncedAt: self.now };
  if (count === current) return { ...state, scale: synced };
  self.note('balance.scale', {
    node: self.id,
    from: current,
    to: count,
    requests: scale.requests,
    seconds: elapsed / SECOND,
    target: scaleTarget,
    wanted,
    least,
    most,
    ...(wanted === current && { form: 'limits' }),
  });
  return addBootedServers(self, { ...state, scale: synced });
}

/** Servers that have finished booting get requests from now on. */
export function addBootedServers(self: Process, state: BalancerState): BalancerState {
  const { scale } = state;
  const { ready, starting: late } = finishStartups(scale, self.now);
  for (let index = scale.ready; index < ready; index++) {
    self.note('balance.ready', {
      node: self.id,
      server: index,
      target: self.config.servers[index]!,
      ready,
      was: scale.ready,
    });
  }
  const next = late.reduce((earliest, at) => Math.min(earliest, at), Infinity);
  if (next === Infinity) self.clearTimer('boot');
  else self.setTimer('boot', next - self.now);
  let { servers } = state;
  if (ready > scale.ready) {
    servers = servers.map((known, index) =>
      index >= scale.ready && index < ready ? { ...known, since: self.now } : known,
    );
  }
  return { ...state, servers, scale: { ...scale, ready, starting: late } };
}
