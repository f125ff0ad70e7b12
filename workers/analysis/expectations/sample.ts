/** How many requests an expectation needs, and those that a run has for it. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import { parseExpectation, type Expectation, type JudgedExpectation } from '../../core/model/expectation.ts';
import { shareFields } from '../../core/model/headline.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { delayAt } from '../../core/model/work/delays.ts';
import { allDelays, countJudged, measureWork, sumOutcomes, type Outcomes } from '../../core/model/work/measure.ts';
import { lookUp } from '../../core/util/names.ts';

/** The rule of three: if n requests show no failure, the share of failures is below 3 ÷ n with 95% confidence. */
const neededFor = (share: number): number => Math.ceil(Number((3 / (1 - share)).toPrecision(9)));

/** No number of requests proves "never", so it is tested like this share. */
const NEARLY_ALL = 0.999;
const HARM =
  /^(failed|late|staleReads|writesRepeated|writesUnpublished|stepsNotUndone|dropped\w+|\w+(Lost|Dropped|Refused))$/;

export const isShare = ({ figure }: Expectation): boolean => shareFields.some((field) => field === figure);
export const percentileOf = ({ figure }: Expectation): number => Number(/^delayP(\d+)Ms$/.exec(figure)?.[1]);

/** Whether a single bad request misses the expectation, as with `failed == 0` or `reliability >= 100%`. */
export function allowsNone(text: string): boolean {
  const expectation = parseExpectation(text)!;
  const { figure, sign, bound } = expectation;
  if (isShare(expectation)) return bound === 1 && /^[>=]?=$/.test(sign);
  return HARM.test(figure) && (sign === '<' ? Number(bound) <= 1 : bound === 0 && /^[<=]?=$/.test(sign));
}

/** The requests that it takes to judge an expectation; 0 unless it is about a share, a percentile or "never". */
export function countNeeded(text: string): number {
  const expectation = parseExpectation(text)!;
  const { sign, bound } = expectation;
  if (allowsNone(text)) return neededFor(NEARLY_ALL);
  if (isShare(expectation)) return sign.startsWith('>') && Number(bound) < 1 ? neededFor(Number(bound)) : 0;
  const percentile = percentileOf(expectation);
  return percentile && sign.startsWith('<') ? neededFor(percentile / 100) : 0;
}

/** The work that an expectation is about, in one run or several. `total` is its figure, if that is a count. */
export type Sample = { readonly outcomes: Outcomes; readonly total: number };

export function readOutcomes({ folds, world }: Kernel, time: Nanoseconds, text: string): Outcomes {
  const { group } = parseExpectation(text)!;
  return (group === null ? null : folds.outcomesOfGroup(world, time, group)) ?? folds.outcomes(world, time);
}

export function addSamples(a: Sample, b: Sample): Sample {
  return { outcomes: sumOutcomes([a.outcomes, b.outcomes]), total: a.total + b.total };
}

/** A percentile rests on the requests that have a delay, which a failed one lacks. */
export function countSample(text: string, { outcomes }: Pick<Sample, 'outcomes'>): number {
  return percentileOf(parseExpectation(text)!) ? allDelays(outcomes).histogram.count : countJudged(outcomes);
}

export function measureSample(text: string, { outcomes, total }: Sample): number | null {
  const { figure } = parseExpectation(text)!;
  if (HARM.test(figure)) return total;
  const value = lookUp(measureWork([outcomes], { from: 0, to: 0 }), figure);
  return typeof value === 'number' ? value : null;
}

/**
 * Whether chance could still turn the verdict. It holds clearly with √3 standard deviations fewer bad requests than are
 * allowed, as with none among the needed ones. A miss takes twice that, because counts of rare events scatter upward.
 */
export function isClose(text: string, sample: Sample): boolean {
  const expectation = parseExpectation(text)!;
  const [bound, percentile, count] = [Number(expectation.bound), percentileOf(expectation), countSample(text, sample)];
  const allowed = percentile ? 1 - percentile / 100 : 1 - bound;
  const margin = 0.999 * Math.sqrt((3 * allowed) / count);
  const [lowest, highest] = [Math.max(0, 1 - allowed - 2 * margin), Math.min(1, 1 - allowed + margin)];
  if (!percentile) return lowest < measureSample(text, sample)! && measureSample(text, sample)! < highest;
  const delayMs = (share: number): number => delayAt(allDelays(sample.outcomes), 100 * share, MILLISECOND)!;
  return delayMs(lowest) <= bound && bound < delayMs(highest);
}

export type SampledRun = {
  readonly events: number;
  /** The invariant that the run has violated, or the error that has stopped it. */
  readonly problem: string | null;
  /** Null if the run has no value for the expectation. */
  sample(text: string): Sample | null;
};

/** @param outcomesOf the work that an expectation is about; by default that of the whole run */
export function sampleRun(
  kernel: Kernel,
  time: Nanoseconds,
  judged: readonly JudgedExpectation[],
  outcomesOf = (text: string): Outcomes => readOutcomes(kernel, time, text),
): SampledRun {
  const { world, halt } = kernel;
  return {
    events: world.event,
    problem: world.violations[0]?.invariant ?? (halt ? 'it stops with an error' : null),
    sample(text) {
      const { value } = judged.find((each) => each.text === text)!;
      return typeof value === 'number' ? { outcomes: outcomesOf(text), total: value } : null;
    },
  };
}

/** Adds the number of requests to a verdict that depends on it. */
export function withCount(judged: JudgedExpectation, run: SampledRun): JudgedExpectation {
  const needed = countNeeded(judged.text);
  const sample = needed > 0 && run.sample(judged.text);
  return sample ? { ...judged, sample: { count: countSample(judged.text, sample), needed, seeds: 1 } } : judged;
}

export const hasTooFew = ({ sample }: JudgedExpectation): boolean => !!sample && sample.count < sample.needed;

/** Whether further requests could turn a verdict: it rests on too few, or is a close call. */
export function isUncertain(judged: JudgedExpectation, run: SampledRun): boolean {
  const { text, sample } = judged;
  return hasTooFew(judged) || (!!sample && !allowsNone(text) && isClose(text, run.sample(text)!));
}
