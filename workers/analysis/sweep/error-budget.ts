/** How much of what an expectation allows some runs have used. Unlike a percentile, it adds up over short runs. */
import type { ErrorBudget, Measurement } from '../../core/contract/sweep.ts';
import { parseExpectation } from '../../core/model/expectation.ts';
import { countAbove } from '../../core/model/histogram.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { allDelays } from '../../core/model/work/measure.ts';
import {
  addSamples,
  allowsNone,
  countNeeded,
  countSample,
  measureSample,
  percentileOf,
  type Sample,
  type SampledRun,
} from '../expectations/sample.ts';

/** Null unless the expectation bounds a share, a percentile or the mean delay. */
function readBudget(text: string, sample: Sample): ErrorBudget | null {
  const expectation = parseExpectation(text)!;
  const [bound, percentile] = [Number(expectation.bound), percentileOf(expectation)];
  const { histogram, sum } = allDelays(sample.outcomes);
  if (expectation.figure === 'delayMeanMs' && expectation.sign.startsWith('<') && bound > 0) {
    return { used: sum / MILLISECOND / bound, allowed: histogram.count };
  }
  if (allowsNone(text) || countNeeded(text) === 0) return null;
  const count = countSample(text, sample);
  return percentile
    ? { used: countAbove(histogram, bound * MILLISECOND), allowed: (count * (100 - percentile)) / 100 }
    : { used: Math.round(count * (1 - (measureSample(text, sample) ?? 1))), allowed: count * (1 - bound) };
}

export function sumBudgets(expect: readonly string[], runs: readonly SampledRun[]): NonNullable<Measurement['sample']> {
  const budgets = expect.flatMap((text) => {
    const samples = runs.flatMap((run) => run.sample(text) ?? []);
    const budget = samples.length > 0 && readBudget(text, samples.reduce(addSamples));
    return budget && budget.allowed > 0 ? [[text, budget] as const] : [];
  });
  const events = runs.reduce((sum, run) => sum + run.events, 0);
  return { budgets: Object.fromEntries(budgets), seeds: runs.length, events };
}
