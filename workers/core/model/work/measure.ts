/** The counts and figures of some groups' work in a period. */
import { MILLISECOND, SECOND, type Nanoseconds } from '../time.ts';
import { countOutcomes } from './counts.ts';
import { addDelays, delayAt, meanDelayMs, noDelays, subtractDelays, withDelays, type DelaySamples } from './delays.ts';
import type { Span } from './score.ts';
import type { Totals } from './tally.ts';

/** Numbers of requests or messages by outcome. Over a whole run, `offered` is the sum of the other four. */
export type WorkCounts = { readonly [count in 'offered' | 'done' | 'failed' | 'overdue' | 'pending']: number };

export type HeadlineFigures = {
  readonly delayMeanMs: number | null;
  readonly delayP50Ms: number | null;
  readonly delayP95Ms: number | null;
  readonly delayP99Ms: number | null;
  /** Completed requests or messages per second. */
  readonly throughputPerS: number | null;
  /** done ÷ (done + failed + overdue) */
  readonly reliability: number | null;
  /** (done − late) ÷ (done + failed + overdue) */
  readonly onTime: number | null;
};

/** `late`: the units of `done` that missed their deadline. */
export type MeasuredWork = WorkCounts & HeadlineFigures & { readonly late: number; readonly period: Span };

/** The counts and delays of a period. `waits`: how long the overdue units have waited at its end. */
export type Outcomes = Totals & WorkCounts & { readonly waits: readonly Nanoseconds[] };

export function outcomesSince(before: Totals, now: Outcomes): Outcomes {
  // A message counted as lost may arrive after all. `offered` stays negative where messages have moved to another
  // group, so that a sum over the groups does not count them anew.
  return {
    ...now,
    offered: now.offered - before.offered,
    done: now.done - before.done,
    late: now.late - before.late,
    failed: Math.max(0, now.failed - before.failed),
    delays: subtractDelays(now.delays, before.delays),
  };
}

export function sumOutcomes(all: readonly Outcomes[]): Outcomes {
  const total = (count: Exclude<keyof Outcomes, 'delays' | 'waits'>) => all.reduce((sum, each) => sum + each[count], 0);
  return {
    offered: Math.max(0, total('offered')),
    done: total('done'),
    late: total('late'),
    failed: total('failed'),
    overdue: total('overdue'),
    pending: total('pending'),
    delays: all.map(({ delays }) => delays).reduce(addDelays, noDelays),
    waits: ([] as Nanoseconds[]).concat(...all.map(({ waits }) => waits)),
  };
}

/** The delays of finished requests or messages, plus the time that each overdue one has waited so far. */
export function allDelays({ delays, waits }: Outcomes): DelaySamples {
  return withDelays(delays, waits);
}

/** The units on which every share rests: all but those that wait within their deadline. */
export const countJudged = ({ done, failed, overdue }: WorkCounts): number => done + failed + overdue;

export function measureWork(groups: readonly Outcomes[], period: Span): MeasuredWork {
  const outcomes = sumOutcomes(groups);
  const { waits, delays: _delays, ...counts } = outcomes;
  const { offered, done } = counts;
  const delays = allDelays(outcomes);
  const { count } = delays.histogram;
  const judged = countJudged(counts);
  const shareOf = (good: number): number | null => (judged + waits.length === 0 ? null : good / Math.max(1, judged));
  const length = period.to - period.from;
  return {
    ...counts,
    period,
    delayMeanMs: meanDelayMs(delays),
    delayP50Ms: delayAt(delays, 50, MILLISECOND),
    delayP95Ms: delayAt(delays, 95, MILLISECOND),
    delayP99Ms: delayAt(delays, 99, MILLISECOND),
    throughputPerS: offered + judged + count === 0 || length === 0 ? null : (done * SECOND) / length,
    reliability: shareOf(done),
    onTime: shareOf(countOutcomes(counts).onTime),
  };
}

/** The start of the window that ends at `time`. It omits its first instant, or periodic work would count twice. */
export const windowBefore = (time: Nanoseconds, window: Nanoseconds): Nanoseconds => Math.max(0, time - window + 1);
