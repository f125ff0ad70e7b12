/** The verdict on the expectations of a run that has ended. "Met" means that one was checked, and holds. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { isOfRealProcesses } from '../../core/kernel/protocols.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { judgeExpectations, parseExpectation, type JudgedExpectation } from '../../core/model/expectation.ts';
import { SATURATED } from '../../core/model/presentation/system.ts';
import { writeDuration, type Nanoseconds } from '../../core/model/time.ts';
import { PAUSE_EVENTS, type Pausable } from '../../core/tape/tape.ts';
import { isRecorded, judgeRun } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd, type End } from '../run-to-end.ts';
import { kernelOf, type Runnable } from '../runs/run.ts';
import { judgeOverSeeds } from './further-seeds.ts';
import { listAbout, listRunGaps, listScenarioGaps, sentencesOf, withGaps, type Gap } from './gaps.ts';
import { allowsNone, isUncertain, sampleRun, withCount, type SampledRun } from './sample.ts';

export type Verdict = { readonly expectations: JudgedExpectation[]; readonly gaps: readonly string[] };

/** Recorded traffic is what it was: no seed adds to it. */
export const isSimulated = ({ setup }: Kernel): boolean =>
  !isRecorded(setup) && !isOfRealProcesses(setup.scenario, setup.registry);

function* runToEnd(
  subject: Runnable,
  end: End,
  actions = subject.scenario.interventions,
  changes?: Partial<Setup>,
): Pausable<Kernel> {
  const kernel = kernelOf(subject, actions, { isUnwatched: true, ...changes });
  while (kernel.step(nextEventBy(kernel, end))) if (kernel.world.event % PAUSE_EVENTS === 0) yield;
  yield;
  return kernel;
}

/** A further seed only adds requests to the samples of these expectations, so it computes no other figure. */
function* runSeed({ setup }: Kernel, end: End, seed: number, expect: readonly string[]): Pausable<SampledRun> {
  const { scenario, registry, interventions } = setup;
  const metrics = expect.map((text) => parseExpectation(text)!.name);
  const changes = { metrics, skipsSelfTests: true, skipsDiagnosis: true };
  const kernel = yield* runToEnd({ scenario: { ...scenario, seed }, registry }, end, interventions, changes);
  const time = measuredAt(kernel, end);
  return sampleRun(kernel, time, judgeRun(kernel, time));
}

/** A run that is longer than its scenario dilutes the planned failures, so their shares and delays are judged as written. */
export function* listDiluted({ setup }: Kernel, time: Nanoseconds): Pausable<Gap[]> {
  const { scenario, registry, interventions } = setup;
  const averages = listAbout(/^(reliability|onTime|delay)/, scenario.expect);
  if (time <= scenario.horizon || scenario.interventions.length === 0 || averages.length === 0) return [];
  const end = usualEnd(scenario);
  const kernel = yield* runToEnd({ scenario, registry }, end, interventions);
  return judgeRun(kernel, measuredAt(kernel, end))
    .filter(({ text, value, met }) => averages.includes(text) && value !== null && !met)
    .map(({ text }) => ({
      text: `"${text}" is missed in a run of the scenario’s own length (until: ${writeDuration(end.until)}).`,
      expectation: text,
    }));
}

/** A longer run is this many times as long, within so many events. */
const LONGER = { times: 20, events: 300_000 } as const;

const allowsNoOutage = (text: string): boolean =>
  /^(outages|overdue)$/.test(parseExpectation(text)!.figure) && !judgeExpectations([text], () => 1)[0]!.met;

function isSaturated({ folds, world }: Kernel, time: Nanoseconds): boolean {
  const { saturations = [] } = folds.system(world, 'whole', folds.report(world, time)!) ?? {};
  const isBusy = folds.conditions(world, time).some(({ kind, to }) => kind === 'all-busy' && to === null);
  return isBusy || saturations.some(({ load }) => load >= SATURATED);
}

/** Every seed begins with empty queues. So where a part is nearly saturated, only a longer run shows that one grows. */
function* listUnsteady(kernel: Kernel, time: Nanoseconds, judged: readonly JudgedExpectation[]): Pausable<Gap[]> {
  const { scenario, registry, interventions } = kernel.setup;
  const met = judged.flatMap(({ text, met: holds }) => (holds ? text : []));
  // Other counts grow with the length of a run anyway.
  const timeless = [
    ...listAbout(/^(reliability|onTime|delay|state)/, met),
    ...met.filter(allowsNone),
    ...met.filter(allowsNoOutage),
  ];
  const times = Math.min(LONGER.times, Math.floor(LONGER.events / kernel.world.event));
  if (timeless.length === 0 || times < 2 || !isSaturated(kernel, time)) return [];
  const end = { until: times * scenario.horizon, events: Infinity, atQuiescence: false };
  const longer = yield* runToEnd({ scenario, registry }, end, interventions);
  return judgeRun(longer, measuredAt(longer, end))
    .filter((each) => timeless.includes(each.text) && each.value !== null && !each.met)
    .map(({ text }) => ({
      text: `A part is nearly saturated, and "${text}" is missed in a longer run (until: ${writeDuration(end.until)}).`,
      expectation: text,
    }));
}

/** @param isSeedGiven the user asks about this one run, so no further seed runs */
export function* findVerdict(kernel: Kernel, end: End, isSeedGiven: boolean): Pausable<Verdict> {
  const time = measuredAt(kernel, end);
  const judged = judgeRun(kernel, time);
  const diluted = yield* listDiluted(kernel, time);
  const isSampled = isSimulated(kernel);
  const unsteady = isSampled && !isSeedGiven ? yield* listUnsteady(kernel, time, judged) : [];
  const gaps = [...listScenarioGaps(kernel.setup), ...listRunGaps(kernel, end), ...diluted, ...unsteady].filter(
    ({ expectation }) => !judged.some(({ text, met }) => text === expectation && !met),
  );
  const run = { ...sampleRun(kernel, time, judged), seed: kernel.setup.seed };
  const own = judged.map((each) => withGaps(isSampled ? withCount(each, run) : each, gaps));
  const open = isSeedGiven ? [] : own.filter((each) => each.met && isUncertain(each, run)).map(({ text }) => text);
  // A limit of events has ended this run at a time, which is what the others have to share.
  const further = end.events === Infinity ? end : { ...end, until: Math.min(end.until, time) };
  const pooled = yield* judgeOverSeeds(open, run, (seed) => runSeed(kernel, further, seed, open));
  return {
    expectations: own.map((each) => pooled.find(({ text }) => text === each.text) ?? each),
    gaps: [...new Set([...sentencesOf(gaps), ...pooled.flatMap(({ incomplete }) => incomplete ?? [])])],
  };
}

/** Runs a scenario as it is written, and judges it. */
export function* judgeScenario(
  subject: Runnable,
  isSeedGiven: boolean,
): Pausable<Verdict & { readonly violation: string | null }> {
  const end = usualEnd(subject.scenario);
  const kernel = yield* runToEnd(subject, end);
  return {
    ...(yield* findVerdict(kernel, end, isSeedGiven)),
    violation: kernel.world.violations[0]?.invariant ?? null,
  };
}
