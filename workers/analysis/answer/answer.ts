/** Measures the effect of a change by running the scenario with and without it. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Address } from '../../core/model/intervention.ts';
import type { ComparedFigure, EventPlace, RunDifference } from '../../core/model/presentation/answer.ts';
import { answerLimit, type Suggestion } from '../../core/model/presentation/suggestion.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { CALM, outagesSince } from '../../core/model/work/recovery.ts';
import { listChangedFigures } from './changed-figures.ts';
import { describeDifferences } from './differences.ts';
import { describeResults } from './result.ts';
import { outlastDeadline, outlastDetection, outlastFailover, runBoth, type TwoRuns, type Waiting } from './two-runs.ts';
import { judgeWritten, wantedBy, type JudgedResult } from './written.ts';

/** The user is waiting, so two long runs are compared over at most this many events in total. */
const EVENTS_MAX = 600_000;
/** A higher limit for a scenario's written answer, which describes the end of both runs. */
const WRITTEN_EVENTS_MAX = 4_000_000;

export type Answered = RunDifference & {
  readonly results: readonly JudgedResult[];
  /** For scripts, whatever the page shows: all figures of a written answer, or else all that differ. */
  readonly measured: readonly ComparedFigure[];
};

/** The place at `until`, or where a run and the one `beside` it have come to rest. */
function findEnd(kernel: Kernel, until: Nanoseconds, beside = kernel): EventPlace {
  const times = [kernel, beside].map(({ world, nextTime }) => (nextTime === null ? world.time : until));
  return { event: kernel.world.event - 1, time: Math.max(...times) };
}

/**
 * @param kernels the run without the change and the run with it, neither of them beyond `from`
 * @param suggestion given if the change is the one that the scenario suggests
 * @throws InputError where a run halts, or the suggestion uses a name that the runs do not have
 */
export function* answerChange(
  kernels: readonly [without: Kernel, changed: Kernel],
  from: Address,
  suggestion: Suggestion = {},
  waiting?: Waiting,
): Pausable<Answered> {
  const eventsMax = (suggestion.expect ?? suggestion.answer) ? WRITTEN_EVENTS_MAX : EVENTS_MAX;
  const limit = answerLimit(suggestion, from.time, kernels[0].setup.scenario.opening.time);
  const runs = yield* runBoth(kernels, from, wantedBy(suggestion, kernels[1]), eventsMax, { limit, waiting });
  const ofWritten = judgeWritten(suggestion, runs);
  const period = { from: runs.from, until: runs.until, stoppedAt: runs.isCutShort ? runs.until : null };
  if (ofWritten.written) {
    const end = findEnd(kernels[1], runs.until, suggestion.compares ? kernels[0] : undefined);
    return { ...period, ...ofWritten, shownAt: end, sentences: [] };
  }
  const describe = (compared: TwoRuns): Answered => ({
    ...period,
    until: compared.until,
    shownAt: findEnd(kernels[1], compared.until),
    results: ofWritten.results,
    written: null,
    measured: listChangedFigures(compared),
    ...describeDifferences(compared),
  });
  const judged = yield* outlastDeadline(runs);
  // The kernels cannot go back, so this answer is taken before they run on.
  const atEnd = describe(judged);
  const longer = yield* outlastTimers(judged);
  const answered = longer ? describe(longer) : atEnd;
  return waiting?.isStopped() ? { ...answered, stoppedAt: answered.until } : answered;
}

/** An earlier fault's outage counts only while it lasts: it shows nothing of whether this change has been noticed. */
function hasOutage({ with: changed, from, until }: TwoRuns): boolean {
  const outages = outagesSince(changed.report(until), from);
  return outages.some((outage) => outage.from >= from || (outage.to ?? until) > until - CALM);
}

/** @returns longer runs if the protocol's timers bring a difference, or else null */
function* outlastTimers(runs: TwoRuns): Pausable<TwoRuns | null> {
  const results = describeResults(runs);
  const hasOtherResults = (longer: TwoRuns): boolean => !isSameJson(results, describeResults(longer));
  if (hasOutage(runs)) return yield* outlastFailover(runs, hasOtherResults);
  const longer = yield* outlastDetection(runs);
  return hasOutage(longer) || hasOtherResults(longer) ? longer : null;
}
