/**
 * Autoscaling by rule, as the Kubernetes Horizontal Pod Autoscaler does it with the requests a second of its servers:
 * wanted = ⌈requests a second / target⌉. The servers are taken in their order; those beyond the count stand by.
 * Each balancer does it for itself, by the requests that it sees: it is meant for one.
 */
import type { Self } from '../../../../core/model/protocol.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { BalancerState, BalancerConfig, Message, Scale, Timer } from '../state.ts';

type Process = Self<BalancerConfig, Message, Timer>;

/**
 * Kubernetes, the defaults of `behavior.scaleUp`: within 15 s the count at most doubles, or grows by four. Down it may
 * go at once.
 */
const GROWTH_PERIOD = 15 * SECOND;
const GROWTH_MIN = 4;

/** All servers where there is no autoscaling; otherwise the fewest. */
export function startScale(self: Process): Scale {
  const { scaleTarget, scaleMin, servers } = self.config;
  return begun(self, scaleTarget === 0 ? servers.length : Math.min(servers.length, scaleMin));
}

function begun(self: Process, ready: number): Scale {
  const { scaleTarget, scaleInterval } = self.config;
  if (scaleTarget === 0) self.clearTimer('scale');
  else self.setTimer('scale', scaleInterval, true);
  self.clearTimer('boot');
  return {
    on: scaleTarget > 0,
    ready,
    starting: [],
    requests: 0,
    syncedAt: self.now,
    proposals: [{ at: self.now, count: ready }],
    changes: [],
  };
}

/** After a change of settings. Switching autoscaling on or off makes all servers ready. */
export function reconfigureScale(self: Process, scale: Scale): Scale {
  const { scaleTarget, scaleInterval, servers } = self.config;
  if (scaleTarget > 0 !== scale.on) return begun(self, servers.length);
  if (scale.on) self.setTimer('scale', Math.max(0, scale.syncedAt + scaleInterval - self.now), true);
  return scale;
}

/** Every so often it is worked out how many servers the requests since the last time need. */
export function syncScale(self: Process, state: BalancerState): BalancerState {
  const { scale } = state;
  const { scaleTarget, scaleInterval, scaleDownWindow, bootTime } = self.config;
  if (!scale.on) return state;
  self.setTimer('scale', scaleInterval, true);
  const elapsed = self.now - scale.syncedAt;
  if (elapsed === 0) return state;
  const current = scale.ready + scale.starting.length;
  const wanted = wantedOf(self.config, current, (scale.requests * SECOND) / elapsed);
  const proposals = [
    ...scale.proposals.filter(({ at }) => at > self.now - scaleDownWindow),
    { at: self.now, count: wanted },
  ];
  const changes = scale.changes.filter(({ at }) => at > self.now - GROWTH_PERIOD);
  const { least, most } = boundsOf(self.config, current, { proposals, changes });
  const count = Math.min(most, Math.max(least, wanted));
  const synced: Scale = { ...scale, requests: 0, syncedAt: self.now, proposals, changes };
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
  const added = Array.from({ length: Math.max(0, count - current) }, () => self.now + bootTime);
  const starting = [...scale.starting.slice(0, Math.max(0, count - scale.ready)), ...added];
  return readied(self, {
    ...state,
    scale: {
      ...synced,
      changes: [...changes, { at: self.now, count: count - current }],
      ready: Math.min(scale.ready, count),
      starting,
    },
  });
}

/**
 * How many servers the requests need: ⌈rate / target⌉, or as many as there are where that is near enough.
 * @param rate requests a second of all
 */
function wantedOf({ scaleTarget, scaleTolerance }: BalancerConfig, current: number, rate: number): number {
  const ratio = rate / (current * scaleTarget);
  return Math.abs(ratio - 1) <= scaleTolerance ? current : Math.ceil(rate / scaleTarget);
}

/** How few and how many there may be now, by what was proposed and done of late. */
function boundsOf(
  { scaleMin, scaleMax, servers }: BalancerConfig,
  current: number,
  { proposals, changes }: Pick<Scale, 'proposals' | 'changes'>,
): { readonly least: number; readonly most: number } {
  const before = changes.reduce((count, change) => count - change.count, current);
  const highest = proposals.reduce((most, { count }) => Math.max(most, count), 1);
  const most = Math.min(
    servers.length,
    scaleMax === 0 ? servers.length : scaleMax,
    Math.max(current, scaleMin, 2 * before, before + GROWTH_MIN),
  );
  // The highest recent proposal counts, so that a short lull does not scale down.
  return { least: Math.min(most, Math.max(scaleMin, Math.min(current, highest))), most };
}

/** Servers that have finished booting get requests from now on. */
export function readied(self: Process, state: BalancerState): BalancerState {
  const { scale } = state;
  const late = scale.starting.filter((at) => at > self.now);
  const ready = scale.ready + scale.starting.length - late.length;
  for (let index = scale.ready; index < ready; index++) {
    self.note('balance.ready', { node: self.id, server: index, target: self.config.servers[index]!, ready: index + 1 });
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
