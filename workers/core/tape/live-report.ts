/** The live metrics at the playhead. An outage is known only some time after it began, so the tape's end supplies them. */
import type { PeriodStart } from '../kernel/folds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { HeadlineReading, RunOutage, WorkReport } from '../model/headline.ts';
import type { Nanoseconds } from '../model/time.ts';
import { hasEnoughForRate, isCutShort } from '../model/work/measure.ts';
import { joinOutages } from '../model/work/outages.ts';
import { covers, stateAt, type Period } from '../model/work/state.ts';
import type { Pausable, Tape } from './tape.ts';

/** A period keeps its start for many readings, and finding the world there takes a replay. */
const starts = new WeakMap<Tape, PeriodStart>();

function* findStart(tape: Tape, from: Nanoseconds) {
  if (starts.get(tape)?.from !== from) {
    const kernel = yield* tape.kernelAt((yield* tape.locate(from - 1)) + 1);
    starts.set(tape, { from, world: kernel!.world });
  }
  return starts.get(tape)!;
}

/** The last start or end of a period by a time; 0 if there is none. */
function lastChange(periods: readonly Period[], time: Nanoseconds): Nanoseconds {
  const changes = periods.flatMap(({ from, to }) => [from, to ?? Infinity]);
  return changes.reduce((last, change) => (change <= time ? Math.max(last, change) : last), 0);
}

/** An outage of the whole run, with the counts of an earlier report. */
function outageSoFar({ from, to, cause }: RunOutage, { headline, outages }: WorkReport): RunOutage {
  const begun = { from, to: to !== null && to <= headline.time ? to : null, cause };
  const known = outages.filter((part) => part.from <= (to ?? Infinity) && from <= (part.to ?? Infinity));
  return { ...joinOutages([{ ...begun, failed: 0, late: 0, overdue: 0, groups: [] }, ...known]), ...begun };
}

/** @param isShort in such a period, a few answers or a gap between two give no rate yet */
function withRate(headline: HeadlineReading, isShort: boolean): HeadlineReading {
  const { recent, offered } = headline;
  const isUnknown = offered === 0 || (isShort && !hasEnoughForRate(recent));
  const rate = recent.done === 0 ? 0 : recent.throughputPerS;
  return { ...headline, recent: { ...recent, throughputPerS: isUnknown ? null : rate } };
}

/** The recent figures never reach back across the start or the end of an outage, so they mix no good times with bad. */
export function* reportLive(tape: Tape, { world, folds }: Kernel, time: Nanoseconds): Pausable<WorkReport> {
  const plain = folds.report(world, time)!;
  // A finite job has a result, and no outages.
  if (folds.subject.resultMetrics) return { ...plain, outages: [] };
  const { outages, periods, ownPeriods } = tape.reportAtEnd(time)!;
  const begun = outages.filter(({ from }) => from <= time);
  const hindsight = { periods, ownPeriods, outages: begun.map((outage) => outageSoFar(outage, plain)) };
  // Without a leader, the stall begins after the answers that were still under way.
  const isBlocked = plain.lacking !== null && stateAt(ownPeriods, plain.headline).state === 'stalled';
  const silentFrom = isBlocked ? (plain.headline.lastDoneAt ?? -1) + 1 : 0;
  const from = Math.max(lastChange(ownPeriods, time), Math.min(silentFrom, time));
  if (from <= plain.headline.recent.period.from) {
    return { ...plain, ...hindsight, headline: withRate(plain.headline, false) };
  }
  const report = folds.report(world, time, yield* findStart(tape, from))!;
  const isStall = ownPeriods.some((period) => period.state === 'stalled' && covers(period, time));
  return { ...report, ...hindsight, headline: withRate(report.headline, !isStall || report.headline.recent.done > 0) };
}

/** The strip's report, with the metrics and a system's load over the same period. */
export function* measureLive(tape: Tape, kernel: Kernel, time: Nanoseconds) {
  const { world, folds } = kernel;
  const work = yield* reportLive(tape, kernel, time);
  const { period } = work.headline.recent;
  const cut = isCutShort(period, folds.subject.window) ? yield* findStart(tape, period.from) : undefined;
  // The sliding window leaves out its first instant.
  const system = folds.systemFold(world) && folds.system(world, cut ?? (yield* findStart(tape, period.from + 1)), work);
  return { work, system, metrics: folds.metricValues(world, work.headline.time, cut) };
}
