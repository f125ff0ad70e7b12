/** One run of a sweep: its figures without the warm-up, and whether it had settled. */
import type { Measurement, SweepMethod, WarmUp } from '../../core/contract/sweep.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { figuresOf, noDelays, type Outcomes } from '../../core/model/headline.ts';
import { compareAddresses } from '../../core/model/intervention.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { mergedCounts } from '../../core/util/counts.ts';
import { isSteady } from './steady-state.ts';

/** The outcomes from the start of the run up to a time. */
type Snapshot = Outcomes & { readonly time: Nanoseconds };

const start: Snapshot = { time: 0, delays: noDelays, lost: 0 };

/** Nobody knows beforehand how long a run is, so each snapshot comes this factor of events after the one before. */
const SNAPSHOT_GROWTH = 1.06;
const SNAPSHOT_GAP_MIN = 32;

const countOf = ({ delays, lost }: Outcomes): number => delays.histogram.count + lost;

/** Runs to the end, which is that of `netsplit run`. A warm-up of a given time gets a snapshot of its own. */
function runWithSnapshots(kernel: Kernel, { until, warmUp }: SweepMethod): readonly Snapshot[] {
  const { world, setup, folds } = kernel;
  const snapshots = [start];
  const take = (time = world.time): void => void snapshots.push({ ...folds.outcomes(world)!, time });
  const end = (): Nanoseconds => {
    const isIdle = world.foreground === 0 && world.intervention === setup.interventions.length;
    return until ?? Math.min(setup.scenario.horizon, isIdle ? world.lastForeground + kernel.settling - 1 : Infinity);
  };
  let next = SNAPSHOT_GAP_MIN;
  const runTo = (time: Nanoseconds): void => {
    while (kernel.step(Math.min(time, end()))) {
      if (world.event < next) continue;
      take();
      next = Math.max(next + SNAPSHOT_GAP_MIN, next * SNAPSHOT_GROWTH);
    }
  };
  if ('time' in warmUp) {
    runTo(warmUp.time);
    take(warmUp.time);
  }
  runTo(Infinity);
  take();
  return snapshots;
}

/** The index of the snapshot at which the warm-up ends. */
function endOfWarmUp(snapshots: readonly Snapshot[], warmUp: WarmUp): number {
  if ('time' in warmUp) return snapshots.findLastIndex(({ time }, index) => time === warmUp.time && index > 0);
  const most = warmUp.share * countOf(snapshots.at(-1)!);
  const left = countOf(snapshots.findLast((snapshot) => countOf(snapshot) <= most)!);
  return snapshots.findIndex((snapshot) => countOf(snapshot) === left);
}

function outcomesBetween(first: Outcomes, last: Outcomes): Outcomes {
  const [before, after] = [first.delays.histogram, last.delays.histogram];
  const histogram = {
    count: after.count - before.count,
    classes: mergedCounts(after.classes, before.classes, (all, early) => all - early),
  };
  const delays = { histogram, sum: last.delays.sum - first.delays.sum, max: last.delays.max };
  // What seemed lost may turn up again.
  return { delays, lost: Math.max(0, last.lost - first.lost) };
}

export function measure(scenario: Scenario, registry: Registry, method: SweepMethod): Measurement {
  const interventions = scenario.interventions.toSorted((a, b) => compareAddresses(a.at, b.at));
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions, folds: 'metrics' });
  const snapshots = runWithSnapshots(kernel, method);
  const violation = kernel.world.violations[0]?.invariant ?? null;
  if (kernel.halt) return { metrics: {}, steady: null, violation, halted: kernel.halt.key };
  const measured = snapshots.slice(endOfWarmUp(snapshots, method.warmUp));
  const [first, last] = [measured[0]!, measured.at(-1)!];
  const headline = figuresOf(outcomesBetween(first, last), last.time - first.time);
  return {
    metrics: { ...kernel.folds.metricValues(kernel.world), ...headline },
    steady: isSteady(measured.map(({ delays }) => ({ count: delays.histogram.count, sum: delays.sum }))),
    violation,
    halted: null,
  };
}
