/** Sums up what became of units of work, in bounded memory. */
import type { Batches, UnitsRecord } from '../../../core/contract/effect.ts';
import { emptyHistogram, mergedHistograms, withSample } from '../../../core/model/histogram.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { UnitsOutcome } from '../../../core/model/work/account.ts';
import { outcomeOf } from '../../../core/model/work/counts.ts';
import { withDelay } from '../../../core/model/work/delays.ts';
import { sumOutcomes } from '../../../core/model/work/measure.ts';
import type { Mutable } from '../../../core/util/json.ts';

/** Each unit's own work hides how alike neighbours wait, but it evens out in the mean of this many. */
const BATCH = 10;

export const noUnits: UnitsRecord = {
  ...sumOutcomes([]),
  waiting: emptyHistogram,
  waitingSum: 0,
  longest: 0,
  squares: 0,
  batches: { count: 0, sum: 0, squares: 0, steps: 0 },
};

export class UnitsCounter {
  readonly record: Mutable<UnitsRecord> = { ...noUnits };
  /** The units that were lost before the counting began, and have turned up since. */
  turnedUp = 0;
  #batch: Nanoseconds[] = [];
  #lastMean: Nanoseconds | null = null;

  add({ how, since, time, count, isLate }: Omit<UnitsOutcome, 'key' | 'place'>): void {
    const { record } = this;
    const delay = time - since;
    const outcome = outcomeOf({ how, isLate });
    const total = outcome === 'onTime' || outcome === 'late' ? 'done' : outcome;
    const added = Math.max(count, -record[total]);
    this.turnedUp += added - count;
    record[total] += added;
    record.offered += added;
    record.longest = Math.max(record.longest, delay);
    if (how === 'waiting') {
      record.waiting = withSample(record.waiting, delay, count);
      record.waitingSum += count * delay;
    }
    if (how !== 'done') return;
    if (outcome === 'late') record.late += count;
    record.delays = withDelay(record.delays, delay, count);
    record.squares += count * delay ** 2;
    if (this.#batch.push(delay) === BATCH) this.#endBatch();
  }

  #endBatch(): void {
    const mean = this.#batch.reduce((sum, delay) => sum + delay) / BATCH;
    const steps = (mean - (this.#lastMean ?? mean)) ** 2;
    this.record.batches = addBatches(this.record.batches, { count: 1, sum: mean, squares: mean ** 2, steps });
    this.#lastMean = mean;
    this.#batch = [];
  }
}

function addBatches(a: Batches, b: Batches): Batches {
  return { count: a.count + b.count, sum: a.sum + b.sum, squares: a.squares + b.squares, steps: a.steps + b.steps };
}

export function addUnits(a: UnitsRecord, b: UnitsRecord): UnitsRecord {
  return {
    ...sumOutcomes([a, b]),
    waiting: mergedHistograms(a.waiting, b.waiting),
    waitingSum: a.waitingSum + b.waitingSum,
    longest: Math.max(a.longest, b.longest),
    squares: a.squares + b.squares,
    batches: addBatches(a.batches, b.batches),
  };
}

/** The method of batch means. Their correlation follows from the steps between them (Durbin and Watson). */
function varianceByBatches({ count, sum, squares, steps }: Batches): number {
  const spread = squares - sum ** 2 / count;
  if (steps === 0 || spread <= 0) return 0;
  const correlation = Math.max(0, 1 - steps / (2 * spread));
  const independent = (count * (1 - correlation)) / (1 + correlation);
  return spread / (count - 1) / independent;
}

/**
 * The variance of the mean delay; NaN with fewer than two delays. Neighbours in a queue wait alike, which makes their
 * mean less certain than that of independent delays.
 */
export function varianceOfMean({ done: count, delays: { sum }, squares, batches }: UnitsRecord): number {
  if (count < 2) return Number.NaN;
  const variance = Math.max(0, squares - sum ** 2 / count) / (count - 1);
  // A queue that only grows has a correlation near 1, and is still more than one sample.
  return Math.min(variance / Math.sqrt(count), Math.max(variance / count, varianceByBatches(batches)));
}
