/** The order of the trials, and how long they take. Neither changes a result. */
import type { FailureTrial, Spot, TrialTerms } from '../../../core/contract/weak-spots.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { wordsIn, type Language } from './sentences.ts';

/** Each thread compiles the simulator anew, which takes as long as this many events. */
export const SHORT_JOB_EVENTS = 250_000;
/** This many events take a core several minutes. */
export const LONG_JOB_EVENTS = 10_000_000;

/** A trial goes on for about this long after the repair. */
const AFTERWARDS = 4 * SECOND;

/** The same failure at the usual length; null unless the trial is longer. */
export function shortTrialOf(trial: FailureTrial, { baseline }: TrialTerms): FailureTrial | null {
  const { failure, isReached, shortInterventions: interventions } = trial;
  return interventions ? { failure, isReached, interventions, duration: baseline.forMs * MILLISECOND } : null;
}

/** The likely worst first: a target that has traffic, stops altogether, and has few equivalents to take over. */
function compareShortTrials(a: FailureTrial, b: FailureTrial): number {
  return (
    Number(b.isReached) - Number(a.isReached) ||
    a.duration - b.duration ||
    Number(a.failure.fault === 'slow') - Number(b.failure.fault === 'slow') ||
    a.failure.alike.length - b.failure.alike.length
  );
}

/**
 * The short trials, and then the long ones. The longest of those begin first, so that all threads end together.
 * @param isWatched someone sees the results as they come, so each long trial has a preliminary one among the short
 */
export function orderTrials(trials: readonly FailureTrial[], terms: TrialTerms, isWatched: boolean): FailureTrial[] {
  const short = trials.flatMap((trial): FailureTrial | [] => {
    const first = shortTrialOf(trial, terms);
    if (!first) return trial;
    return isWatched ? { ...first, isPreliminary: true } : [];
  });
  const long = trials.filter(({ shortInterventions }) => shortInterventions);
  return [
    ...short.sort(compareShortTrials),
    ...long.sort((a, b) => Number(b.isReached) - Number(a.isReached) || b.duration - a.duration),
  ];
}

/** The spots with a further one. A preliminary result gives way to the final one, whichever comes first. */
export function withSpot(spots: readonly Spot[], spot: Spot): readonly Spot[] {
  const known = spots.find(({ id, seed }) => id === spot.id && seed === spot.seed);
  if (!known) return [...spots, spot];
  return spot.isPreliminary ? spots : spots.with(spots.indexOf(known), spot);
}

export const listFinal = (spots: readonly Spot[]): Spot[] => spots.filter(({ isPreliminary }) => !isPreliminary);

/** Estimates the time that some trials still take, from those that have ended. */
export class RemainingTime {
  readonly #waiting: Set<FailureTrial>;
  readonly #threads: number;
  /** For each trial that has ended: its time on the clock, divided by its simulated time. */
  readonly #paces: number[] = [];

  constructor(trials: readonly FailureTrial[], threads: number) {
    this.#waiting = new Set(trials);
    this.#threads = threads;
  }

  add(trial: FailureTrial, tookMs: number): void {
    this.#waiting.delete(trial);
    this.#paces.push(tookMs / (trial.duration + AFTERWARDS));
  }

  /** Null until a trial has ended. */
  get ms(): number | null {
    // The median leaves out the first trials, in which the code is compiled.
    const pace = this.#paces.toSorted((a, b) => a - b)[(this.#paces.length - 1) >> 1];
    const lengths = [...this.#waiting].map(({ duration, isReached }) => Number(isReached) * duration + AFTERWARDS);
    const total = lengths.reduce((sum, length) => sum + length, 0);
    return pace === undefined ? null : pace * Math.max(total / this.#threads, ...lengths);
  }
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
