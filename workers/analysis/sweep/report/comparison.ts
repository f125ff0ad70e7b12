/** Two designs that were run on the same seeds: how each figure differs, and with what confidence. */
import type { Measurement, SweepMethod } from '../../../core/contract/sweep.ts';
import type { Scenario } from '../../../core/model/scenario.ts';

/** The runs of both designs with one seed. */
export type RunPair = readonly [a: Measurement, b: Measurement];

/**
 * The means over the seeds, and the 95% interval of b − a. A mean is null if a run of that design has no value, as a
 * run without any answer has no delay. The other three are then null too.
 */
export type Difference = { readonly [field in 'a' | 'b' | 'difference' | 'low' | 'high']: number | null };

/** In the order of importance: a design that fails its requests at once has a short delay too. */
export const comparedMetrics = [
  'reliability',
  'delayP99Ms',
  'delayP95Ms',
  'delayP50Ms',
  'delayMeanMs',
  'throughputPerS',
] as const;

export const SEEDS_COMPARED = 10;

/** The smallest relative difference that is reported. A longer name alone makes every message a little slower. */
const NEGLIGIBLE = 0.01;

/** Student's t for a two-sided 95% interval, with 1 to 9 degrees of freedom. */
const T_95 = [12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262];

/** Beyond the table, Fisher's expansion is right to 0.2%. */
export const studentT = (freedom: number): number =>
  T_95[freedom - 1] ?? 1.96 + 2.372 / freedom + 2.823 / (freedom * freedom);

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Without a warm-up the figures match `run`. Under overload, unequal lengths alone would make runs differ. */
export function comparisonMethod(a: Scenario, b: Scenario): SweepMethod {
  return {
    until: a.horizon === b.horizon ? null : Math.max(a.horizon, b.horizon),
    warmUp: { share: 0 },
    isCompared: true,
  };
}

/** A finite job's own metrics, such as its number of messages, say more than the delay of its packets. */
export function listFiniteMetrics(pairs: readonly RunPair[]): string[] {
  const shared = pairs.flatMap(([{ metrics: a }, { metrics: b }]) =>
    Object.keys(a).filter((metric) => metric in b && (a[metric] ?? b[metric]) !== null),
  );
  return [...new Set(['reliability', ...shared, ...comparedMetrics])];
}

/** The paired t interval: the noise that both designs share in a seed cancels out. It takes two pairs or more. */
export function compareFigure(
  pairs: readonly RunPair[],
  read: (run: Measurement) => number | null | undefined,
): Difference {
  const valuesOf = (side: 0 | 1): number[] | null => {
    const values = pairs.flatMap((pair) => read(pair[side]) ?? []);
    return values.length === pairs.length ? values : null;
  };
  const [a, b] = [valuesOf(0), valuesOf(1)];
  if (!a || !b) return { a: a && mean(a), b: b && mean(b), difference: null, low: null, high: null };
  const differences = b.map((value, seed) => value - a[seed]!);
  const difference = mean(differences);
  const freedom = pairs.length - 1;
  const squaredError = mean(differences.map((each) => (each - difference) * (each - difference))) / freedom;
  const margin = studentT(freedom) * Math.sqrt(squaredError);
  return { a: mean(a), b: mean(b), difference, low: difference - margin, high: difference + margin };
}

export function compareMetric(pairs: readonly RunPair[], metric: string): Difference {
  return compareFigure(pairs, ({ metrics }) => metrics[metric]);
}

/** Whether the whole interval is beyond `NEGLIGIBLE`. Reliability is compared by failures: 99.9% is far from 99.99%. */
export function isClear(metric: string, { a, low, high }: Difference): boolean {
  if (a === null || low === null || high === null) return false;
  const negligible = NEGLIGIBLE * Math.abs(metric.endsWith('reliability') ? 1 - a : a);
  return low > negligible || high < -negligible;
}
