/**
 * Which servers a balancer may choose now, by weight, health, ejection, draining, circuit breaker, slow start and panic
 * mode.
 */
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { LaneChoice } from '../../../../core/model/presentation/process-view.ts';
import { withoutSlowStart } from '../../policies/policy.ts';
import { policyOf } from '../../policies/policies.ts';
import { isSameSequence } from '../../../../core/util/counts.ts';
import { balancerWith } from '../copies.ts';
import type { BalancerConfig, BalancerState, Known, Process } from '../state.ts';
import { exp, ln } from '../../../shared/variates.ts';

/** Envoy's default `overprovisioning_factor`, in percent. */
const OVERPROVISIONING = 140;

export function serverWeight({ weights }: Pick<BalancerConfig, 'weights'>, index: number): number {
  return weights.length === 0 ? 1 : (weights[index] ?? 0);
}

/**
 * The fraction of its weight that a server gets at the time t = `age` after it has come back up (Envoy, slow start):
 * max(0.1, (max(t, 1 ms) / window)^(1 / aggression)).
 */
export function slowStartFactor(age: Nanoseconds, window: Nanoseconds, aggression: number): number {
  if (window === 0 || age >= window) return 1;
  const part = Math.max(age, MILLISECOND) / window;
  return Math.max(0.1, aggression === 1 ? part : exp(ln(part) / aggression));
}

/**
 * Whether a server is ejected as an outlier. `ejectedUntil` is deliberately not compared with the current time: an
 * ejection ends only when the periodic sweep finds it expired, or a health check passes.
 */
export function isEjected({ ejectedUntil }: Known): boolean {
  return ejectedUntil > 0;
}

/** The primary servers or the backups, which are Envoy's priority levels. `health` is in per cent. */
function measureLevel(lanes: readonly Lane[], isBackup: boolean) {
  const members = lanes.filter(({ known, why }) => known.isBackup === isBackup && (!why || isIgnoredInPanic(why)));
  const well = members.filter(({ why }) => why === null);
  return { members, well, health: Math.floor((OVERPROVISIONING * well.length) / Math.max(1, members.length)) };
}

/**
 * Envoy's "Priority levels" and "Panic threshold": the backups get the share of the requests by which the primaries'
 * health falls short. Only if both together fall short of 100% does a level panic, and use its unhealthy servers too.
 */
function shareByPriority(lanes: readonly Lane[], threshold: number) {
  const levels = [measureLevel(lanes, false), measureLevel(lanes, true)] as const;
  const health = Math.min(100, levels[0].health + levels[1].health);
  const [primaries, backups] = levels.map(({ members, well }) => {
    const panic = health < 100 && well.length * 100 < members.length * threshold;
    return { panic, open: (panic ? members : well).map(({ known }) => known.index) };
  });
  const bySize = primaries!.open.length / (primaries!.open.length + backups!.open.length);
  const kept = primaries!.panic && backups!.panic ? bySize : levels[0].health / Math.max(1, health);
  const percent = backups!.open.length === 0 ? 0 : Math.max(0, 100 - Math.round(100 * kept));
  return { primaries: primaries!, backups: { ...backups!, percent } };
}

/** The servers that may get requests now, and the reason for each that may not. */
export function availability(
  { config, roster }: Pick<Process, 'config' | 'roster'>,
  { servers, scale }: Pick<BalancerState, 'servers' | 'scale'>,
): Pick<BalancerState, 'open' | 'spare' | 'out' | 'panic' | 'spill'> {
  const draining = [...config.draining, ...(roster?.dismissed ?? [])];
  const lanes = servers.map((known) => ({ known, why: whyOut(draining, scale, known) }));
  const hasPriorities = config.like === 'envoy';
  const ranked = hasPriorities ? lanes : lanes.filter(({ known }) => !known.isBackup);
  const { primaries, backups } = shareByPriority(ranked, config.panicThreshold);
  // Other balancers turn to their backups only when no primary server is left.
  const standing = hasPriorities ? [] : measureLevel(lanes, true).well.map(({ known }) => known.index);
  const isDown = measureLevel(lanes, false).well.length === 0;
  const called = standing.slice(0, isDown ? (config.allBackups ? standing.length : 1) : 0);
  const { open, panic } = called.length > 0 ? { open: called, panic: false } : primaries;
  const spill = backups.percent > 0 ? { ...backups, memory: null } : null;
  const out = lanes
    .filter(({ known }) => !open.includes(known.index) && !spill?.open.includes(known.index))
    .map(({ known, why }) => ({ node: known.server, why: why ?? 'standby' }));
  return { open, spare: standing.slice(called.length), out, panic, spill };
}

/** Updates the available servers. If the servers or their weights have changed, some policies restart their round. */
export function updateAvailableServers(
  self: Pick<Process, 'config' | 'roster'>,
  before: BalancerState,
  after: BalancerState,
): BalancerState {
  const now = availability(self, after);
  const weights = ({ servers }: BalancerState): readonly number[] => now.open.map((index) => servers[index]!.weight);
  const isAsBefore = isSameSequence(now.open, before.open) && isSameSequence(weights(before), weights(after));
  const memory = isAsBefore ? after.memory : (policyOf(after.policy).anew?.(after.memory) ?? after.memory);
  return syncPolicyMembers(balancerWith(after, { memory, ...now }));
}

/** Passes the servers that are up, backups included, to the policy, if the policy keeps state for each server. */
export function syncPolicyMembers(state: BalancerState): BalancerState {
  const { memory, servers, open, spare } = state;
  const policy = policyOf(state.policy);
  if (!policy.follow) return state;
  const usable = [...open, ...spare].sort((a, b) => a - b).map((index) => servers[index]!);
  return { ...state, memory: policy.follow(memory, usable) };
}

type Why = LaneChoice['out'][number]['why'];
type Lane = { readonly known: Known; readonly why: Why | null };

/** Whether panic mode ignores this reason to exclude a server. */
function isIgnoredInPanic(why: Why): boolean {
  return why === 'down' || why === 'ejected';
}

function whyOut(
  draining: BalancerConfig['draining'],
  { ready, starting }: BalancerState['scale'],
  known: Known,
): Why | null {
  const { index, server, weight, healthy } = known;
  if (index >= ready && index < ready + starting.length) return 'starting';
  if (index >= ready || weight === 0) return 'standby';
  if (draining.includes(server)) return 'draining';
  if (isEjected(known)) return 'ejected';
  return healthy && !known.fails.isSuspended ? null : 'down';
}

/**
 * The servers at these indices, with their weights reduced by slow start. In the usual case (all servers, no slow
 * start) the array is not copied.
 */
export function serversAt(
  { config, now }: Process,
  servers: readonly Known[],
  places: readonly number[],
): readonly Known[] {
  const some = places.length === servers.length ? servers : places.map((index) => servers[index]!);
  const { slowStart, policy } = config;
  return slowStart === 0 || withoutSlowStart.includes(policy)
    ? some
    : some.map((known) => withSlowStartWeight(config, now, known));
}

export function hasLimits({ requestsMax, serverLimits }: BalancerConfig): boolean {
  return requestsMax > 0 || serverLimits.length > 0;
}

/**
 * Whether a server is below its limit of concurrent requests. A retry that waits for the same server still counts
 * against that limit.
 */
export function serverHasRoom(
  { requestsMax, serverLimits }: BalancerConfig,
  { index, active, bound, backlog }: Known,
): boolean {
  const limit = serverLimits[index] ?? requestsMax;
  return limit === 0 || active + bound - backlog.size < limit;
}

/**
 * Whether the policy alone decides where each request goes: no sticky sessions, limits, retry rules, backups or passive
 * health checks interfere.
 */
export function isPolicyAlone(config: BalancerConfig): boolean {
  const { sticky, retryAt, maxFails, backups } = config;
  return !sticky && !hasLimits(config) && retryAt === 'any' && backups.length === 0 && maxFails.every((n) => n === 0);
}

/** The server with its weight reduced by slow start. */
function withSlowStartWeight({ slowStart, aggression }: BalancerConfig, now: Nanoseconds, known: Known): Known {
  const { since, weight } = known;
  return since < 0 || now - since >= slowStart
    ? known
    : { ...known, weight: weight * slowStartFactor(now - since, slowStart, aggression) };
}
