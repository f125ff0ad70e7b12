/** The rules of Kubernetes' HorizontalPodAutoscaler ("Algorithm details"), for `balance` and for the parts of a system. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';

type Counted = { readonly at: Nanoseconds; readonly count: number };

/** Instances are taken in their order: the first `ready` ones get requests, and those after the starting ones stand by. */
export type Replicas = {
  readonly ready: number;
  /** When each starting instance will be ready. */
  readonly starting: readonly Nanoseconds[];
  /** The counts that were recommended within the stabilisation window. */
  readonly proposals: readonly Counted[];
  /** The changes of the count within the period that limits scaling. */
  readonly changes: readonly Counted[];
};

/** Within `period` the count may change by these `instances` or `percent`. The most permissive policy applies. */
type ScalingPolicy = { readonly instances?: number; readonly percent?: number; readonly period?: Nanoseconds };

export type ScalingRules = {
  readonly min: number;
  readonly max: number;
  readonly stabilisation: Nanoseconds;
  readonly upStabilisation?: Nanoseconds;
  readonly startup: Nanoseconds;
  readonly scaleUp?: readonly ScalingPolicy[];
  readonly scaleDown?: readonly ScalingPolicy[];
};

const POLICY_PERIOD = 15 * SECOND;

/** The default of `behavior.scaleUp`, for a `behavior` that omits it. */
export const usualScaleUp = [
  { instances: 4, period: POLICY_PERIOD },
  { percent: 100, period: POLICY_PERIOD },
] as const;

/** Without policies, one decision at most doubles the count, or raises it to this. */
const GROWTH_LIMIT_MIN = 4;

export function firstReplicas(ready: number, now: Nanoseconds): Replicas {
  return { ready, starting: [], proposals: [{ at: now, count: ready }], changes: [] };
}

/** The initial count, clamped to the autoscaler's limits. */
export function countFirst({ min, max, initial = 0 }: { min: number; max: number; initial?: number }): number {
  return Math.min(max, Math.max(min, initial));
}

export const countReplicas = ({ ready, starting }: Replicas): number => ready + starting.length;

/**
 * The instance count that a metric recommends. Starting and silent instances are counted so as to damp the change.
 * @param load the sum of the metric over the instances that have reported it, divided by the target
 */
export function desiredReplicas(replicas: Replicas, reporting: number, load: number, tolerance: number): number {
  const current = countReplicas(replicas);
  if (reporting === 0 || Math.abs(load / reporting - 1) <= tolerance) return current;
  if (load > reporting) return load / current - 1 <= tolerance ? current : Math.ceil(load);
  const atTarget = load + replicas.ready - reporting;
  return 1 - atTarget / replicas.ready <= tolerance ? current : Math.ceil(atTarget);
}

/** The count up to which (`sign` 1) or down to which (−1) each policy lets an autoscaler go now. */
function listLimits(before: Replicas, policies: readonly ScalingPolicy[], sign: 1 | -1, now: Nanoseconds) {
  return policies.map(({ instances = 0, percent = 0, period = POLICY_PERIOD }) => {
    const recent = before.changes.filter(({ at }) => at > now - period);
    const earlier = recent.reduce((count, change) => count - change.count, countReplicas(before));
    return earlier + sign * (instances + Math.ceil((earlier * percent) / 100));
  });
}

/** Starts or removes instances, as far as the limits allow. `least` and `most` are those limits. */
export function rescale(before: Replicas, desired: number, rules: ScalingRules, now: Nanoseconds) {
  const { min, max, stabilisation, upStabilisation = 0, scaleUp = [], scaleDown = [] } = rules;
  const current = countReplicas(before);
  const within = (all: readonly Counted[], time: Nanoseconds) => all.filter(({ at }) => at > now - time);
  const proposed = (time: Nanoseconds) => [desired, ...within(before.proposals, time).map(({ count }) => count)];
  const remembered = within(before.proposals, Math.max(stabilisation, upStabilisation));
  const proposals = [...remembered, { at: now, count: desired }];
  const periods = [...scaleUp, ...scaleDown].map(({ period = 0 }) => period);
  const changes = within(before.changes, Math.max(POLICY_PERIOD, ...periods));
  const ceilings = scaleUp.length > 0 ? listLimits(before, scaleUp, 1, now) : [2 * current, GROWTH_LIMIT_MIN];
  const floors = scaleDown.length > 0 ? listLimits(before, scaleDown, -1, now) : [1];
  const most = Math.min(max, Math.max(current, min, ...ceilings));
  // Scaling down uses the highest recent recommendation, and scaling up the lowest, so a short swing does nothing.
  const highest = Math.max(Math.min(...floors), ...proposed(stabilisation));
  const least = Math.min(most, Math.max(1, min, Math.min(current, highest)));
  const count = Math.min(most, Math.max(least, Math.min(...proposed(upStabilisation))));
  const added = Array.from({ length: Math.max(0, count - current) }, () => now + rules.startup);
  const replicas: Replicas = {
    ready: Math.min(before.ready, count),
    starting: [...before.starting.slice(0, Math.max(0, count - before.ready)), ...added],
    proposals,
    changes: count === current ? changes : [...changes, { at: now, count: count - current }],
  };
  return { replicas, least, most };
}

/** The instances whose start-up is over become ready. */
export function finishStartups(before: Replicas, now: Nanoseconds): Replicas {
  const starting = before.starting.filter((at) => at > now);
  return {
    ready: countReplicas(before) - starting.length,
    starting,
    proposals: before.proposals,
    changes: before.changes,
  };
}
