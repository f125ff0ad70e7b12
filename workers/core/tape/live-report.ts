/** The live metrics at the playhead. An outage is known only some time after it began, so the tape's end supplies them. */
import type { PeriodStart } from '../kernel/folds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hasOngoingWork, type HeadlineReading, type RunOutage, type WorkReport } from '../model/headline.ts';
import type { Nanoseconds } from '../model/time.ts';
import { isClearUntil } from '../model/work/judge.ts';
import { hasEnoughForRate, windowBefore } from '../model/work/measure.ts';
import { joinOutages } from '../model/work/outages.ts';
import { covers, stateAt, type Period } from '../model/work/state.ts';
import { tableValues } from '../util/table.ts';
import { PAUSE_EVENTS, type Pausable, type Tape } from './tape.ts';

/** The reader waits for the look ahead, so a busy run is computed for at most this many further events. */
const EVENTS_AHEAD = 10_000;

/** A period keeps its start for many readings, and finding the world there takes a replay. */
const starts = new WeakMap<Tape, PeriodStart>();

function* findStart(tape: Tape, from: Nanoseconds) {
  const known = starts.get(tape);
  if (known?.from === from) return known;
  const kernel = yield* tape.kernelAt((yield* tape.locate(from - 1)) + 1);
  const start = { from, world: kernel!.world };
  starts.set(tape, start);
  return start;
}

/** The last start or end of a period by a time; 0 if there is none. Where only the work has ended, nothing got better. */
function lastChange(periods: readonly Period[], time: Nanoseconds): Nanoseconds {
  const changes = periods.flatMap(({ from, to, hasStopped }) => (hasStopped ? [from] : [from, to ?? Infinity]));
  return changes.reduce((last, change) => (change <= time ? Math.max(last, change) : last), 0);
}

/** An outage of the whole run, with the counts of an earlier report. */
function outageSoFar(
  { from, to, cause, hasStopped }: RunOutage,
  { headline, outages }: WorkReport,
  periods: readonly Period[],
): RunOutage {
  const lasts = periods.some((period) => period.from <= (to ?? Infinity) && covers(period, headline.time));
  const begun = {
    from,
    to: lasts || (to ?? Infinity) > headline.time ? null : to,
    cause,
    ...(hasStopped && { hasStopped }),
  };
  const known = outages.filter((part) => part.from <= (to ?? Infinity) && from <= (part.to ?? Infinity));
  return { ...joinOutages([{ ...begun, failed: 0, late: 0, overdue: 0, groups: [] }, ...known]), ...begun };
}

/** @param isShort in such a period, a few answers or a gap between two give no rate yet */
function withRate(headline: HeadlineReading, isShort: boolean): HeadlineReading {
  const { recent, offered } = headline;
  const isUnknown = offered === 0 || (isShort && !hasEnoughForRate(recent));
  const rate = recent.done === 0 ? 0 : recent.throughputPerS;
  // An outage begins with a failure, which alone would read as 0%.
  const unmeasured = isUnknown && recent.done === 0 && { reliability: null, onTime: null, delayP99Ms: null };
  return { ...headline, recent: { ...recent, ...unmeasured, throughputPerS: isUnknown ? null : rate } };
}

/** The recent figures never reach back across the start or the end of an outage, so they mix no good times with bad. */
export function* reportLive(tape: Tape, { world, folds }: Kernel, time: Nanoseconds): Pausable<WorkReport> {
  const plain = folds.report(world, time)!;
  // A finite job has a result, and no outages.
  if (folds.subject.resultMetrics) return { ...plain, outages: [] };
  const { outages, periods, ownPeriods } = tape.reportAtEnd(time)!;
  const begun = outages.filter(({ from }) => from <= time);
  const hindsight = { periods, ownPeriods, outages: begun.map((outage) => outageSoFar(outage, plain, periods)) };
  // Without a leader, the stall begins after the answers that were still under way.
  const isBlocked = plain.lacking !== null && stateAt(ownPeriods, plain.headline).state === 'stalled';
  const silentFrom = isBlocked ? (plain.headline.lastDoneAt ?? -1) + 1 : 0;
  const edge = Math.min(time, Math.max(lastChange(periods, time), silentFrom));
  const from = Math.max(edge, windowBefore(time, folds.subject.window));
  // The packets of a large network are not worth a replay.
  const report = hasOngoingWork(folds.subject) ? folds.report(world, time, yield* findStart(tape, from))! : plain;
  const isStall = ownPeriods.some((period) => period.state === 'stalled' && covers(period, time));
  const { recent } = report.headline;
  const isShort = edge > 0 && edge === recent.period.from && !(isStall && recent.done === 0);
  return { ...report, ...hindsight, headline: withRate(report.headline, isShort) };
}

/** Whether all work that was offered by a time is scored, and can be part of no outage that is still unknown. */
function isJudged({ folds, world }: Kernel, time: Nanoseconds): boolean {
  const accounts = folds.accounts(world).map(({ kept }) => kept.account);
  const groups = accounts.flatMap((account) => tableValues(account.groups));
  const areAvailable = accounts.every(({ unavailable }) => unavailable.at(-1)?.to !== null);
  return world.time > time && areAvailable && groups.every(({ history }) => isClearUntil(history, time));
}

/** Computes until the work around a time has met or missed its deadline, so that its outages are known. */
function* lookAhead(tape: Tape, { world, folds, setup }: Kernel, time: Nanoseconds, givesWay: () => boolean) {
  const deadline = folds.headline(world, time)?.overdueAfter ?? 0;
  const until = Math.min(setup.scenario.horizon, time + 2 * deadline);
  while (tape.events < world.event + EVENTS_AHEAD && (tape.nextTime ?? Infinity) <= until) {
    if (givesWay() || isJudged(tape.head, time) || !tape.advance(until)) return;
    if (tape.events % PAUSE_EVENTS === 0) yield;
  }
}

/** The strip's report, with the metrics, the charts and a system's load over the same period. */
export function* measureLive(tape: Tape, kernel: Kernel, time: Nanoseconds, givesWay = () => false) {
  const { world, folds, worldView } = kernel;
  const isOngoing = hasOngoingWork(folds.subject);
  if (isOngoing) yield* lookAhead(tape, kernel, time, givesWay);
  const work = yield* reportLive(tape, kernel, time);
  const start =
    isOngoing || folds.systemFold(world) ? yield* findStart(tape, work.headline.recent.period.from) : undefined;
  return {
    work,
    system: start ? folds.system(world, start, work) : null,
    metrics: folds.metricValues(world, time, start),
    ...folds.chartReading(world, worldView, time, start),
  };
}
