/** The live metrics at the playhead. An outage is known only some time after it began, so the tape's end supplies them. */
import type { PeriodStart } from '../kernel/folds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hasOngoingWork, type RunOutage, type WorkReport } from '../model/headline.ts';
import type { LargePart } from '../model/presentation/chart.ts';
import type { Nanoseconds } from '../model/time.ts';
import { isClearUntil } from '../model/work/judge.ts';
import { windowBefore } from '../model/work/measure.ts';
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

/** The work report at the playhead, with the outages that the tape's end knows in hindsight. */
export function* reportLive(tape: Tape, { world, folds }: Kernel, time: Nanoseconds): Pausable<WorkReport> {
  const { subject } = folds;
  // The packets of a large network are not worth a replay.
  const start = hasOngoingWork(subject) ? yield* findStart(tape, windowBefore(time, subject.window)) : undefined;
  const report = folds.report(world, time, start)!;
  // A finite job has a result, and no outages.
  if (subject.resultMetrics) return { ...report, outages: [] };
  const { outages, periods } = tape.reportAtEnd(time)!;
  const begun = outages.filter(({ from }) => from <= time);
  return { ...report, periods, outages: begun.map((outage) => outageSoFar(outage, report, periods)) };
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
    conditions: folds.conditions(world, time).filter(({ to }) => to === null),
    metrics: folds.metricValues(world, time, start),
    ...folds.chartReading(world, worldView, time, start, parts),
  };
}
