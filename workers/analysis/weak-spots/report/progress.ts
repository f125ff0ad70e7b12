/** The order of the trials, and how long they take. Neither changes a result. */
import type { FailureTrial } from '../../../core/contract/weak-spots.ts';
import { wordsIn, type Language } from './sentences.ts';

/** Each thread compiles the simulator anew, which takes as long as this many events. */
export const SHORT_JOB_EVENTS = 250_000;
/** This many events take a core several minutes. */
export const LONG_JOB_EVENTS = 10_000_000;

/** The short and likely worst first: a target that has traffic, stops altogether, and has few equals to take over. */
export function compareTrials(a: FailureTrial, b: FailureTrial): number {
  return (
    Number(b.isReached) - Number(a.isReached) ||
    a.duration - b.duration ||
    Number(a.failure.fault === 'slow') - Number(b.failure.fault === 'slow') ||
    a.failure.alike.length - b.failure.alike.length
  );
}

/** @param durationsMs of the trials that have ended; without any there is no estimate */
export function estimateRemainingMs(durationsMs: readonly number[], total: number, threads: number): number | null {
  // The median leaves out the first trials, in which the code is compiled.
  const median = durationsMs.toSorted((a, b) => a - b)[(durationsMs.length - 1) >> 1];
  return median === undefined ? null : median * Math.ceil((total - durationsMs.length) / threads);
}

export function describeRemaining(ms: number, language: Language): string {
  const text = wordsIn(language);
  const seconds = Math.ceil(ms / 1000);
  return seconds < 100
    ? text('spots.left.seconds', { seconds })
    : text('spots.left.minutes', { minutes: Math.round(seconds / 60) });
}

export function describeLongJob(runs: number, language: Language): string {
  return wordsIn(language)('spots.long', { runs });
}
