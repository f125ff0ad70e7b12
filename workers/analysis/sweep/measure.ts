/** One run of a sweep: its figures without the warm-up, and whether it had settled. */
import type { Measurement, SweepMethod, WarmUp } from '../../core/contract/sweep.ts';
import { withKnownShares } from '../../core/kernel/accounts.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { parseExpectation, type JudgedExpectation } from '../../core/model/expectation.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { shareFields } from '../../core/model/headline.ts';
import { measureWork, outcomesSince } from '../../core/model/work/measure.ts';
import { noTotals, type Totals } from '../../core/model/work/tally.ts';
import { judgeRun, readFigures } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd, type End } from '../run-to-end.ts';
import { partName } from '../../protocols/systems/service/load/locate.ts';
import { describeFailures } from '../../protocols/systems/service/load/words.ts';
import { WorkRecorder } from '../runs/recorder.ts';
import { kernelOf, type Runnable } from '../runs/run.ts';
import { headlineMetrics } from './report/points.ts';
import { CapacityRun, keepsItsLength, listUnserved } from './capacity-run.ts';
import { expectsUsual } from './report/limit/verdict.ts';
import { sumBudgets } from './error-budget.ts';
import { startSteadily } from './steady-start.ts';
import { isSteady } from './steady-state.ts';
import { finish } from '../../core/util/finish.ts';
import { judgeOverSeeds } from '../expectations/further-seeds.ts';
import { listRunGaps, sentencesOf } from '../expectations/gaps.ts';
import {
  allowsNone,
  hasTooFew,
  isUncertain,
  readOutcomes,
  sampleRun,
  withCount,
  type SampledRun,
} from '../expectations/sample.ts';
import { isSimulated, listDiluted } from '../expectations/verdict.ts';

/** The totals from the start of the run up to a time. */
type Snapshot = Totals & { readonly time: Nanoseconds };

const start: Snapshot = { ...noTotals, time: 0 };

/** A run's length is not known in advance, so snapshots are spaced geometrically by this factor of events. */
const SNAPSHOT_GROWTH = 1.06;
const SNAPSHOT_GAP_MIN = 32;

const countOf = ({ done, failed }: Totals): number => done + failed;

/**
 * A warm-up of a given time gets a snapshot of its own.
 * @param stops the run goes on to each of these times, and ends at the last or at `usual`
 */
function runWithSnapshots(kernel: Kernel, usual: End, stops: Iterable<Nanoseconds>, warmUp: WarmUp) {
  let end = usual;
  const { world, folds } = kernel;
  const snapshots = [start];
  const take = (time = world.time): void => {
    const { waits: _waits, ...totals } = folds.outcomes(world, time);
    snapshots.push({ ...totals, time });
  };
  let next = SNAPSHOT_GAP_MIN;
  const runTo = (time: Nanoseconds): void => {
    while (kernel.step(Math.min(time, nextEventBy(kernel, end)))) {
      if (world.event < next) continue;
      take();
      next = Math.max(next + SNAPSHOT_GAP_MIN, next * SNAPSHOT_GROWTH);
    }
  };
  let warmUpEnd = 'time' in warmUp ? warmUp.time : null;
  for (const until of stops) {
    end = { ...usual, until };
    if (warmUpEnd !== null && warmUpEnd <= until) {
      runTo(warmUpEnd);
      take(warmUpEnd);
      warmUpEnd = null;
    }
    runTo(until);
  }
  if (warmUpEnd !== null) take(warmUpEnd);
  take(folds.outcomes(world).offered > countOf(folds.outcomes(world)) ? measuredAt(kernel, end) : world.time);
  return { snapshots, end };
}

/** The index of the snapshot at which the warm-up ends. */
function endOfWarmUp(snapshots: readonly Snapshot[], warmUp: WarmUp): number {
  if ('time' in warmUp) return snapshots.findLastIndex(({ time }, index) => time === warmUp.time && index > 0);
  const most = warmUp.share * countOf(snapshots.at(-1)!);
  const left = countOf(snapshots.findLast((snapshot) => countOf(snapshot) <= most)!);
  return snapshots.findIndex((snapshot) => countOf(snapshot) === left);
}

/** The metrics that a run must compute: the requested ones, and those that its expectations may refer to. */
function neededMetrics({ expect = [] }: Scenario, { metrics }: SweepMethod): Pick<Setup, 'metrics'> {
  const expected = expect.map((text) => parseExpectation(text)!.name);
  // The name `key` is an alias for a metric that only the protocol knows.
  return metrics && !expected.includes('key') ? { metrics: [...metrics, ...expected] } : {};
}

/** The requested figures of the whole run, among them those of groups. */
function readAsked(kernel: Kernel, time: Nanoseconds, { metrics = [] }: SweepMethod): Measurement['metrics'] {
  const figures = Object.entries(readFigures(kernel, time));
  return Object.fromEntries(
    figures.flatMap(([name, value]) => (metrics.includes(name) && typeof value !== 'string' ? [[name, value]] : [])),
  );
}

function runByMethod(kernel: Kernel, method: SweepMethod) {
  const { scenario } = kernel.setup;
  const usual =
    method.until === null ? usualEnd(scenario) : { until: method.until, events: Infinity, atQuiescence: false };
  const capacityRun = method.isOfCapacity && new CapacityRun(kernel);
  const choosesLength = capacityRun && method.until === null && !keepsItsLength(scenario, method.start !== undefined);
  const stops = capacityRun ? capacityRun.stops(choosesLength ? null : usual.until, method) : [usual.until];
  const planned = choosesLength ? { ...usual, atQuiescence: false } : usual;
  const run = runWithSnapshots(kernel, planned, stops, method.warmUp);
  if (!capacityRun || kernel.halt) return { ...run, hasKeptUp: undefined, capacity: undefined };
  const { hasKeptUp, isBehind, busiest } = capacityRun.judge(measuredAt(kernel, run.end));
  const named = choosesLength && method.start && busiest && { busiest: busiest.name };
  const capacity = { load: busiest?.load ?? 0, until: run.end.until, unit: kernel.folds.subject.unit, isBehind };
  return { ...run, hasKeptUp, capacity: { ...capacity, ...named } };
}

function startByMethod(scenario: Scenario, registry: Registry, method: SweepMethod) {
  const subject = { scenario, registry };
  const options = { isUnwatched: true, skipsSelfTests: method.start !== undefined, ...neededMetrics(scenario, method) };
  if (method.start) return startSteadily(subject, options, method.start);
  return { kernel: kernelOf(subject, scenario.interventions, options), isWarmed: false };
}

const allMissed = ({ expect }: Scenario): Pick<Measurement, 'missed'> => (expect ? { missed: expect } : {});

function findGaps(kernel: Kernel, end: End, { isOfCapacity, isOfLimit }: SweepMethod, missed: readonly string[]) {
  if (isOfCapacity || missed.length > 0) return {};
  // A search goes to the edge, where any request more or less tips the verdict.
  const hidden = isOfLimit ? [] : judgeRun(kernel, measuredAt(kernel, end)).filter(({ met }) => !met);
  const ofRun = sentencesOf([...listRunGaps(kernel, end), ...finish(listDiluted(kernel, measuredAt(kernel, end)))]);
  const gaps = [...ofRun, ...hidden.map(({ text }) => `"${text}" is missed if the warm-up counts.`)];
  return gaps.length > 0 ? { gaps } : {};
}

function placeLimit(limit: string, { worldView }: Kernel) {
  const ends = worldView.links.find(({ id }) => id === limit)?.ends;
  return { limit, limitParts: ends?.map((node) => partName(worldView, node)) ?? [limit] };
}

/** `scarce`: the verdicts that further requests could turn. */
type MeasuredSeed = {
  readonly measurement: Measurement;
  readonly run: SampledRun;
  readonly scarce: readonly JudgedExpectation[];
};

function measureSeed(scenario: Scenario, registry: Registry, method: SweepMethod): MeasuredSeed {
  const { kernel, isWarmed } = startByMethod(scenario, registry, method);
  const recorder = method.isCompared && new WorkRecorder(kernel, { from: 0, to: Infinity });
  const { snapshots, end, hasKeptUp, capacity } = runByMethod(kernel, method);
  const violation = kernel.world.violations[0]?.invariant ?? null;
  if (kernel.halt) {
    const measurement = { metrics: {}, steady: null, violation, halted: kernel.halt.key, ...allMissed(scenario) };
    return { measurement, run: sampleRun(kernel, 0, judgeRun(kernel, 0)), scarce: [] };
  }
  const measured = snapshots.slice(endOfWarmUp(snapshots, method.warmUp));
  const [first, last] = [measured[0]!, measured.at(-1)!];
  // Work that is overdue at the end counts, whenever it was offered.
  const outcomes = outcomesSince(first, kernel.folds.outcomes(kernel.world, last.time));
  const work = withKnownShares(measureWork([outcomes], { from: first.time, to: last.time }), kernel.folds.subject);
  const headline = Object.fromEntries([...headlineMetrics, ...shareFields].map((name) => [name, work[name]]));
  const time = measuredAt(kernel, end);
  const judged = judgeRun(kernel, time, headline);
  const expected = judged.flatMap(({ text, value }) =>
    typeof value === 'string' ? [] : [[parseExpectation(text)!.name, value] as const],
  );
  const report = kernel.folds.report(kernel.world, time)!;
  const system = kernel.folds.system(kernel.world, 'whole', report);
  const limit = system?.limit;
  const missed = judged.filter(({ met }) => !met).map(({ text }) => text);
  if (missed.length === 0 && method.start && expectsUsual(scenario)) missed.push(...listUnserved(kernel));
  const steady = isSteady(measured.map(({ delays }) => ({ count: delays.histogram.count, sum: delays.sum })));
  const measurement = {
    ...(capacity && { capacity: { ...capacity, isWarmed, ...(limit && placeLimit(limit.name, kernel)) } }),
    ...(system && (describeFailures(system) ?? (limit && { bottleneck: limit.name }))),
    ...(recorder && { work: recorder.read(time) }),
    metrics: {
      ...readAsked(kernel, time, method),
      ...Object.fromEntries(expected),
      ...kernel.folds.metricValues(kernel.world, last.time),
      ...headline,
    },
    ...(judged.length > 0 && { missed }),
    ...findGaps(kernel, end, method, missed),
    // Near its capacity a system's delay wanders, which is no sign of overload.
    steady: hasKeptUp && steady === null ? null : (hasKeptUp ?? steady),
    violation,
    halted: null,
  };
  const run = sampleRun(kernel, time, judged, (text) =>
    parseExpectation(text)!.name in headline ? outcomes : readOutcomes(kernel, time, text),
  );
  // Near a limit every value is a close call.
  const isOpen = (each: JudgedExpectation) => (method.isOfLimit ? hasTooFew(each) : isUncertain(each, run));
  const scarce = isSimulated(kernel) ? judged.map((each) => withCount(each, run)).filter(isOpen) : [];
  return { measurement, run, scarce };
}

/** Judges over further seeds what the first run has too few requests for. */
function poolSeeds(
  { measurement, run, scarce }: MeasuredSeed,
  { scenario, registry }: Runnable,
  method: SweepMethod,
): { readonly measurement: Measurement; readonly runs: readonly SampledRun[] } {
  const { firstSeed, isOfLimit, length } = method;
  const runs = [run];
  const open = scarce.filter(({ text, met }) => met || (isOfLimit && !allowsNone(text))).map(({ text }) => text);
  if (firstSeed === undefined || length === 'pilot' || open.length === 0) return { measurement, runs };
  const missed = measurement.missed!.filter((text) => !open.includes(text));
  const hasFailed = missed.length > 0 || (method.isOfCapacity && measurement.steady === false);
  if (isOfLimit && hasFailed) return { measurement, runs };
  if (scenario.seed !== firstSeed) return { measurement: { ...measurement, missed }, runs };
  // Further seeds only add requests: they take the length that this run has chosen, without its checks of capacity.
  const further = { ...method, isOfCapacity: false, metrics: [], until: measurement.capacity?.until ?? method.until };
  function* runSeed(seed: number) {
    yield;
    runs.push(measureSeed({ ...scenario, seed }, registry, further).run);
    return runs.at(-1)!;
  }
  const pooled = finish(judgeOverSeeds(open, { ...run, seed: firstSeed }, runSeed));
  const gaps = [...(measurement.gaps ?? []), ...pooled.flatMap(({ incomplete }) => incomplete ?? [])];
  const missedTogether = pooled.filter(({ met, incomplete }) => !met && incomplete === undefined);
  const together = { missed: [...missed, ...missedTogether.map(({ text }) => text)], pooled };
  return { measurement: { ...measurement, ...together, ...(gaps.length > 0 && { gaps }) }, runs };
}

/** Measures one run. With `firstSeed`, its verdicts may rest on further seeds; its figures never do. */
export function measure(scenario: Scenario, registry: Registry, method: SweepMethod): Measurement {
  const { measurement, runs } = poolSeeds(measureSeed(scenario, registry, method), { scenario, registry }, method);
  return method.isOfLimit ? { ...measurement, sample: sumBudgets(scenario.expect ?? [], runs) } : measurement;
}
