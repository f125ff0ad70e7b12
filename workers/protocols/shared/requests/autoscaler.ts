/** The rules of Kubernetes' HorizontalPodAutoscaler ("Algorithm details"), for `balance` and for the parts of a system. */
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';

type Counted = { readonly at: Nanoseconds; readonly count: number };

/** Instances are taken in their order: the first `ready` ones get requests, and those after the starting ones stand by. */
export type Replicas = {
  readonly ready: number;
  /** When each starting instance will be ready. */
  readonly starting: readonly Nanoseconds[];
  /** The counts that the metric has asked for within the stabilisation window. */
  readonly proposals: readonly Counted[];
  /** By how many the count has grown or shrunk within the period that limits growth. */
  readonly changes: readonly Counted[];
};

export type ScalingRules = {
  readonly min: number;
  readonly max: number;
  readonly stabilisation: Nanoseconds;
  readonly startup: Nanoseconds;
};

/** The defaults of `behavior.scaleUp`: within 15 s the count at most doubles, or grows by four. It may fall at once. */
const GROWTH_PERIOD = 15 * SECOND;
const GROWTH_MIN = 4;

export function firstReplicas(ready: number, now: Nanoseconds): Replicas {
  return { ready, starting: [], proposals: [{ at: now, count: ready }], changes: [] };
}

export const countReplicas = ({ ready, starting }: Replicas): number => ready + starting.length;

/**
 * The count that a metric asks for. Instances that are starting or silent count so that they damp the change.
 * @param load the sum of the metric over the instances that have reported it, divided by the target
 */
export function desiredReplicas(replicas: Replicas, reporting: number, load: number, tolerance: number): number {
  const current = countReplicas(replicas);
  if (reporting === 0 || Math.abs(load / reporting - 1) <= tolerance) return current;
  if (load > reporting) return load / current - 1 <= tolerance ? current : Math.ceil(load);
  const atTarget = load + replicas.ready - reporting;
  return 1 - atTarget / replicas.ready <= tolerance ? current : Math.ceil(atTarget);
}

/** Starts or removes instances, as far as the limits allow. `least` and `most` are those limits. */
export function rescale(before: Replicas, desired: number, rules: ScalingRules, now: Nanoseconds) {
  const current = countReplicas(before);
  const proposals = [
    ...before.proposals.filter(({ at }) => at > now - rules.stabilisation),
    { at: now, count: desired },
  ];
  const changes = before.changes.filter(({ at }) => at > now - GROWTH_PERIOD);
  const earlier = changes.reduce((count, change) => count - change.count, current);
  const most = Math.min(rules.max, Math.max(current, rules.min, 2 * earlier, earlier + GROWTH_MIN));
  // The highest recent proposal counts, so that a short lull does not scale down.
  const highest = proposals.reduce((count, proposal) => Math.max(count, proposal.count), 1);
  const least = Math.min(most, Math.max(rules.min, Math.min(current, highest)));
  const count = Math.min(most, Math.max(least, desired));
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
