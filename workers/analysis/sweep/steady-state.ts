/** Whether the delay of a run has settled, by the method of batch means. */

/** How many deliveries there were up to some moment, and the sum of their delays. */
export type Totals = { readonly count: number; readonly sum: number };

const DELIVERIES_MIN = 100;
/** The largest ratio between the two halves of a steady run. */
const HALVES_RATIO_MAX = 1.5;
/** Five rising batches occur by chance in 1 of 120 runs, so the last must also be higher by a minimum factor. */
const TREND_BATCHES = 5;
const TREND_RATIO_MAX = 1.1;

/** The mean delays of batches of about equal size; NaN for an empty batch. */
function batchMeans(totals: readonly Totals[], batches: number): readonly number[] {
  const [first, last] = [totals[0]!, totals.at(-1)!];
  const bounds = Array.from({ length: batches + 1 }, (_, index) => {
    const wanted = first.count + ((last.count - first.count) * index) / batches;
    return totals.find(({ count }) => count >= wanted) ?? last;
  });
  return bounds.slice(1).map(({ count, sum }, index) => (sum - bounds[index]!.sum) / (count - bounds[index]!.count));
}

/**
 * @param totals from the end of the warm-up to the end of the run
 * @returns null where there are too few deliveries to tell
 */
export function isSteady(totals: readonly Totals[]): boolean | null {
  const halves = batchMeans(totals, 2);
  if (totals.at(-1)!.count - totals[0]!.count < DELIVERIES_MIN || halves.some(Number.isNaN)) return null;
  if (Math.max(...halves) > HALVES_RATIO_MAX * Math.min(...halves)) return false;
  const means = batchMeans(totals, TREND_BATCHES);
  const isRising = means.every((mean, index) => index === 0 || mean > means[index - 1]!);
  return !(isRising && means.at(-1)! > TREND_RATIO_MAX * means[0]!);
}
