/**
 * Where an error budget is just used up, by all runs near that value. The share that is used is taken to be a power of
 * the setting, and fitted by Poisson regression. Failures come in bursts, so the scatter is measured too.
 */
import type { ErrorBudget } from '../../../../core/contract/sweep.ts';
import { studentT } from '../comparison.ts';

/**
 * `x` is the logarithm of a run's value, with the sign by which it rises towards the misses. `stress` is the same for
 * what the run has really received. Chance spreads that more widely, so it shows the slope sooner.
 */
export type Observation = ErrorBudget & { readonly x: number; readonly stress: number };

/**
 * `error` is the standard error of `x`, and `margin` half of its confidence interval. `isJump`: the use does not
 * rise, but jumps.
 */
export type Root = {
  readonly x: number;
  readonly slope: number;
  readonly error: number;
  readonly margin: number;
  readonly runs: number;
  readonly isJump: boolean;
};

const SLOPES = { min: 0.25, max: 200 };
/** Bursts make a few runs look steeper than the figure is, so no precision is claimed from more than this. */
const SLOPE_TRUSTED = 25;

const sum = (all: readonly Observation[], read: (each: Observation) => number): number =>
  all.reduce((total, each) => total + read(each), 0);

function weighted(all: readonly Observation[], of: 'x' | 'stress', weigh: (each: Observation) => number): number {
  return sum(all, (each) => each[of] * weigh(each)) / sum(all, weigh);
}

/**
 * The likeliest slope is that at which the expected uses have the same mean stress as the measured ones.
 * @returns with it the variance of the stress, by which it is known
 */
function fitSlope(all: readonly Observation[]) {
  const centre = weighted(all, 'stress', ({ used }) => used);
  const expect = ({ stress, allowed }: Observation, slope: number) => allowed * Math.exp(slope * (stress - centre));
  let { min, max } = SLOPES;
  while (max > 1.001 * min) {
    const slope = Math.sqrt(min * max);
    if (weighted(all, 'stress', (each) => expect(each, slope)) < centre) min = slope;
    else max = slope;
  }
  const squares = sum(all, (each) => expect(each, min) * (each.stress - centre) ** 2);
  return { fitted: min, variance: squares / sum(all, (each) => expect(each, min)) };
}

/** @returns null if no run has used any of the budget */
export function fitRoot(all: readonly Observation[]): Root | null {
  const total = sum(all, ({ used }) => used);
  if (total === 0) return null;
  const centre = weighted(all, 'x', ({ used }) => used);
  const { fitted, variance } = fitSlope(all);
  const level = Math.log(total / sum(all, ({ x, allowed }) => allowed * Math.exp(fitted * (x - centre))));
  const expect = ({ x, allowed }: Observation): number => allowed * Math.exp(level + fitted * (x - centre));
  const offset = -level / fitted;
  const pearson = sum(all, (each) => (each.used - expect(each)) ** 2 / Math.max(1, expect(each)));
  // A few runs may agree by chance, so one more is assumed in which all failures came as a single burst.
  const burst = sum(all, ({ used }) => used ** 2) / total;
  const freedom = Math.max(1, all.length - 1);
  const dispersion = Math.max(1, (pearson + burst) / freedom);
  // At the centre, the errors of the level and of the slope are independent.
  const slope = Math.min(fitted, SLOPE_TRUSTED);
  const error = Math.sqrt((dispersion / total) * (1 + offset ** 2 / variance)) / slope;
  const isJump = fitted > 0.99 * SLOPES.max;
  // This is for 95%, but a search ends when it looks precise, which leaves about 90%.
  return { x: centre + offset, slope, error, margin: studentT(freedom) * error, runs: all.length, isJump };
}
