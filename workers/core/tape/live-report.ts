/** The live metrics at the playhead. An outage is known only some time after it began, so the tape's end supplies them. */
import type { PeriodStart } from '../kernel/folds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hasOngoingWork, type HeadlineReading, type RunOutage, type WorkReport } from '../model/headline.ts';
import type { LargePart } from '../model/presentation/chart.ts';
import type { Nanoseconds } from '../model/time.ts';
import { isClearUntil } from '../model/work/judge.ts';
import { hasEnoughForRate, windowBefore } from '../model/work/measure.ts';
import { joinOutages } from '../model/work/outages.ts';
import { covers } from '../model/work/state.ts';
import { tableValues } from '../util/table.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from './tape.ts';

/** The reader waits for the look ahead, so a busy run is computed for at most this many further events. */
const EVENTS_AHEAD = 10_000;

/** A period keeps its start for many readings, and finding the world there takes a replay. */
const starts = new WeakMap<Tape, PeriodStart>();

/** The world just before `from`. It is cached: a period keeps its start for many readings, and a replay is slow. */
function* findStart(tape: Tape, from: Nanoseconds) {
  const known = starts.get(tape);
  if (known?.from === from) return known;
  const kernel = yield* tape.kernelAt((yield* tape.locate(from - 1)) + 1);
  const start = { from, world: kernel!.world };
  starts.set(tape, start);
  return start;
}

/** The last start or end of an outage up to a time, or 0. An end only for lack of work does not count. */
function findLastEdge(outages: readonly RunOutage[], time: Nanoseconds): Nanoseconds {
  const changes = outages.flatMap(({ from, to, hasStopped }) => (hasStopped ? [from] : [from, to ?? Infinity]));
  return changes.reduce((last, change) => (change <= time ? Math.max(last, change) : last), 0);
}

/** An outage that the tape's end knows, as it stood at an earlier report: with those counts, and perhaps not over. */
function outageSoFar(
  { from, to, cause, hasStopped, groups: all }: RunOutage,
  { headline, outages }: WorkReport,
  periods: WorkReport['periods'],
): RunOutage {
  const lasts = periods.some((period) => period.from <= (to ?? Infinity) && covers(period, headline.time));
  const begun = {
    from,
    to: lasts || (to ?? Infinity) > headline.time ? null : to,
    cause,
    ...(hasStopped && { hasStopped }),
  };
  const known = outages.filter((part) => part.from <= (to ?? Infinity) && from <= (part.to ?? Infinity));
  const own = periods.filter((period) => from <= period.from && period.from <= Math.min(headline.time, to ?? Infinity));
  const groups = all.filter((name) => own.some(({ group }) => group === name));
  return { ...joinOutages([{ ...begun, failed: 0, late: 0, overdue: 0, groups }, ...known]), ...begun, groups };
}

/**
 * Omits the recent figures that are not known yet: the throughput before any work, or in a period that has just begun
 * and has too few units; and the reliability of an outage whose bad units all still wait.
 */
function withoutUnknown(headline: HeadlineReading, hasJustBegun: boolean, isInOutage: boolean): HeadlineReading {
  const { recent, offered } = headline;
  const isUnknown = offered === 0 || (hasJustBegun && !hasEnoughForRate(recent));
  const rate = recent.done === 0 ? 0 : recent.throughputPerS;
  const reliability = isInOutage && recent.onTime === 1 ? null : recent.reliability;
  return { ...headline, recent: { ...recent, throughputPerS: isUnknown ? null : rate, reliability } };
}

/**
 * The work report at the playhead, with the outages that the tape's end knows in hindsight. Its recent figures never
 * reach back across the start or the end of an outage, so they mix no good times with bad.
 */
export function* reportLive(tape: Tape, { world, folds }: Kernel, time: Nanoseconds): Pausable<WorkReport> {
  const atPlayhead = folds.report(world, time)!;
  // A finite job has a result, and no outages.
  if (folds.subject.resultMetrics) return { ...atPlayhead, outages: [] };
  const { outages, periods, ownPeriods } = tape.reportAtEnd(time)!;
  const begun = outages.filter(({ from }) => from <= time);
  const hindsight = { periods, ownPeriods, outages: begun.map((outage) => outageSoFar(outage, atPlayhead, periods)) };
  const present = ownPeriods.filter((period) => covers(period, time));
  const stalls = present.filter(({ state }) => state === 'stalled');
  // A stall shows from the last answer on, unless other work is still being answered.
  const lastDoneAt = atPlayhead.headline.lastDoneAt ?? -1;
  const isSilent = stalls.some(({ from, countsFrom = 0 }) => time >= countsFrom && lastDoneAt <= (from + time) / 2);
  const silentFrom = isSilent ? lastDoneAt + 1 : 0;
  const stateSince = Math.min(time, Math.max(findLastEdge(hindsight.outages, time), silentFrom));
  const recentFrom = Math.max(stateSince, windowBefore(time, folds.subject.window));
  // The packets of a large network are not worth a replay.
  const report = hasOngoingWork(folds.subject)
    ? folds.report(world, time, yield* findStart(tape, recentFrom))!
    : atPlayhead;
  const { recent } = report.headline;
  const hasJustBegun = stateSince > 0 && stateSince === recent.period.from && !(stalls.length > 0 && recent.done === 0);
  return { ...report, ...hindsight, headline: withoutUnknown(report.headline, hasJustBegun, present.length > 0) };
}

/** Whether all work that was offered by a time is scored, and can be part of no outage that is still unknown. */
function isJudged({ folds, world }: Kernel, time: Nanoseconds): boolean {
  const accounts = folds.accounts(world).map(({ kept }) => kept.account);
  const groups = accounts.flatMap((account) => tableValues(account.groups));
  const areAvailable = accounts.every(({ unavailable }) => unavailable.at(-1)?.to !== null);
  return world.time > time && areAvailable && groups.every(({ history }) => isClearUntil(history, time));
}

/** Computes until the work around a time has met or missed its deadline, so that its outages are known. */
function* lookAhead(tape: Tape, { world, folds, setup }: Kernel, time: Nanoseconds, shouldStopEarly: () => boolean) {
  const deadline = folds.headline(world, time)?.overdueAfter ?? 0;
  const until = Math.min(setup.scenario.horizon, time + 2 * deadline);
  while (tape.events < world.event + EVENTS_AHEAD && (tape.nextTime ?? Infinity) <= until) {
    if (shouldStopEarly() || isJudged(tape.head, time) || !tape.advance(until)) return;
    if (tape.events % PAUSE_EVENTS === 0) yield;
  }
}

/** The live work report, with the metrics, the charts and a system's load over the same period. */
export function* measureLive(
  tape: Tape,
  kernel: Kernel,
  time: Nanoseconds,
  shouldStopEarly = () => false,
  parts?: readonly LargePart[],
) {
  const { world, folds, worldView } = kernel;
  const isOngoing = hasOngoingWork(folds.subject);
  if (isOngoing) yield* lookAhead(tape, kernel, time, shouldStopEarly);
  const work = yield* reportLive(tape, kernel, time);
  const start =
    isOngoing || folds.systemFold(world) ? yield* findStart(tape, work.headline.recent.period.from) : undefined;
  return {
    work,
    system: start ? folds.system(world, start, work) : null,
    metrics: folds.metricValues(world, time, start),
    ...folds.chartReading(world, worldView, time, start, parts),
  };
}
