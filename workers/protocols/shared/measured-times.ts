/** A duration that is given by percentiles or a histogram instead of a named distribution. */
import type { Nanoseconds } from '../../core/model/time.ts';
import { even, exp, ln, type Draws } from './variates.ts';

/** The fraction `share` of all samples is at most `time`. A list of these has at least two, and rises in both. */
export type Percentile = { readonly share: number; readonly time: Nanoseconds };

const LONGEST = 3600e9;
const MEAN_SAMPLES = 2000;

const polynomial = (x: number, coefficients: readonly number[]): number =>
  coefficients.reduce((sum, coefficient) => sum * x + coefficient, 0);

/** The quantile of the standard normal distribution, within 0.00045 (Abramowitz and Stegun, 26.2.23). */
function normalQuantile(share: number): number {
  const t = Math.sqrt(-2 * ln(Math.max(1e-15, Math.min(share, 1 - share))));
  const z = t - polynomial(t, [0.010328, 0.802853, 2.515517]) / polynomial(t, [0.001308, 0.189269, 1.432788, 1]);
  return share < 0.5 ? -z : z;
}

/**
 * The quantile at `share`. Between two percentiles, and beyond the outer ones, it follows the log-normal curve through
 * them. That curve has no minimum or maximum, so towards these the interpolation is linear.
 */
export function timeAtShare(percentiles: readonly Percentile[], share: number): Nanoseconds {
  let next = 1;
  while (next < percentiles.length - 1 && percentiles[next]!.share < share) next++;
  const [low, high] = [percentiles[next - 1]!, percentiles[next]!];
  if (high.share <= low.share) return high.time;
  if (low.share === 0 || high.share === 1 || low.time === 0) {
    return Math.max(0, low.time + ((high.time - low.time) * (share - low.share)) / (high.share - low.share));
  }
  const [from, to] = [normalQuantile(low.share), normalQuantile(high.share)];
  const exponent = (ln(Math.max(1, high.time) / low.time) * (normalQuantile(share) - from)) / Math.max(1e-9, to - from);
  return Math.min(LONGEST, low.time * exp(Math.max(-50, Math.min(50, exponent))));
}

export function drawMeasuredTime(percentiles: readonly Percentile[], draws: Draws): Nanoseconds {
  return Math.round(timeAtShare(percentiles, even(draws, 0)));
}

export function meanOfPercentiles(percentiles: readonly Percentile[]): Nanoseconds {
  let sum = 0;
  for (let sample = 0.5; sample < MEAN_SAMPLES; sample++) sum += timeAtShare(percentiles, sample / MEAN_SAMPLES);
  return Math.round(sum / MEAN_SAMPLES);
}
