/** Tries a failure with further seeds where it meets a share on too few requests, and judges them together. */
import type { ExpectedShare, Spot, WeakSpotMethod, WeakSpotPlan } from '../../core/contract/weak-spots.ts';
import { sumOutcomes } from '../../core/model/work/measure.ts';
import { finish } from '../../core/util/finish.ts';
import { getOrInsert } from '../../core/util/map.ts';
import type { FileProblemKey } from '../../io/text/file-error.ts';
import { InputError } from '../../io/text/input-error.ts';
import { judgeOverSeeds, SPARE_BUDGET } from '../expectations/further-seeds.ts';
import type { SampledRun } from '../expectations/sample.ts';
import type { Runnable } from '../runs/run.ts';
import { planWeakSpots } from './plan.ts';
import { Sentences } from './report/sentences.ts';
import { sampleFailure } from './trial.ts';

/** `failures` is their number in the whole search, so that a shard gives each the same part of the budget. */
export type FurtherTerms = Pick<WeakSpotPlan, 'eventsPerTrial'> & {
  readonly method: WeakSpotMethod;
  readonly failures: number;
};

/** A thin load may leave a seed without work, which is no fault of the design. */
const isWithoutWork = (key: FileProblemKey): boolean => key === 'weak-spots.no-work';

function sampledRun(shares: readonly ExpectedShare[], events: number, problem: string | null = null): SampledRun {
  return {
    events,
    problem,
    sample(text) {
      const share = shares.find((each) => each.text === text);
      if (!share) return null;
      const done = Math.round(share.value * share.count);
      return { outcomes: { ...sumOutcomes([]), offered: share.count, done, failed: share.count - done }, total: 0 };
    },
  };
}

/** Each seed has its own plan, because another node may be its leader. A seed that lacks the failure adds nothing. */
function seedRunner({ scenario, registry }: Runnable, { method, failures, eventsPerTrial }: FurtherTerms) {
  const plans = new Map<number, WeakSpotPlan>();
  const eventsToPlan = eventsPerTrial / failures;
  return (id: string, seed: number): SampledRun => {
    const subject = { scenario: { ...scenario, seed }, registry };
    try {
      const { terms, trials } = getOrInsert(plans, seed, () => planWeakSpots(subject, method));
      const trial = trials.find(({ failure }) => failure.id === id);
      if (!trial) return sampledRun([], eventsPerTrial);
      const { spot, events } = sampleFailure(subject, terms, trial);
      const problem = spot.violation && `${spot.violation}, when ${new Sentences(terms.baseline, 'en').failure(spot)}`;
      return sampledRun(spot.shares ?? [], events + eventsToPlan, problem);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return sampledRun([], eventsPerTrial, isWithoutWork(error.key) ? null : 'it stops with an error');
    }
  };
}

/** @returns the spots with their pooled `shares` and misses, and a sentence for each further seed that has failed */
export function tryFurtherSeeds(subject: Runnable, terms: FurtherTerms, spots: readonly Spot[]) {
  const runSeed = seedRunner(subject, terms);
  // The last seed has to fit too.
  const events = SPARE_BUDGET.events / terms.failures - terms.eventsPerTrial;
  const gaps: string[] = [];
  const judge = (spot: Spot): Spot => {
    const { id, seed, shares = [] } = spot;
    const open = shares.map(({ text }) => text).filter((text) => !spot.missed.includes(text));
    if (spot.accepted || open.length === 0 || events <= 0) return spot;
    function* runFurther(further: number) {
      yield;
      return runSeed(id, further);
    }
    const judged = finish(judgeOverSeeds(open, { ...sampledRun(shares, 0), seed }, runFurther, events));
    const pooled = judged.filter(({ sample }) => sample!.seeds > 1 && sample!.count > 0);
    gaps.push(...judged.flatMap(({ incomplete }) => incomplete ?? []));
    const missed = pooled.filter(({ met, incomplete }) => !met && incomplete === undefined).map(({ text }) => text);
    return {
      ...spot,
      shares: shares.map((share) => {
        const together = pooled.find(({ text }) => text === share.text);
        return together ? { ...share, ...together.sample, value: Number(together.value) } : share;
      }),
      ...(missed.length > 0 && { missed: [...spot.missed, ...missed], breaksExpectation: true }),
    };
  };
  return { spots: spots.map(judge), gaps };
}
