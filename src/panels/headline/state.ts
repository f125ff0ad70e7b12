/** A run's state in words. It follows from the counts that the strip shows, so the two cannot disagree. */
import {
  hasEndedWithoutOutcome,
  overdueWord,
  periodsOfGroup,
  type HeadlineReading,
  type MeasuredWork,
  type RunOutage,
  type WorkReport,
} from '../../../workers/core/model/headline.ts';
import { formatFigure } from '../../../workers/core/model/presentation/answer.ts';
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { isCutShort } from '../../../workers/core/model/work/measure.ts';
import { findRecovery } from '../../../workers/core/model/work/recovery.ts';
import { covers, isWell, type WorkState } from '../../../workers/core/model/work/state.ts';
import { maxBy } from '../../../workers/core/util/list.ts';
import { formatCount, formatDuration, shortInstant } from '../../base/i18n/format.ts';
import { type Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'clock',
};

/** Names a measured period by its length, as in `last 1 s`: a start time could be mistaken for an outage's. */
export function periodName({ from, to }: MeasuredWork['period'], window: Nanoseconds, text: Translate): string {
  if (from === to && to > 0) return text('headline.now');
  if (isCutShort({ from, to }, window)) {
    return text('headline.last', { window: formatFigure('Ms', (to - from) / MILLISECOND) });
  }
  return to < window ? text('headline.from-start') : text('headline.last', { window: formatDuration(window) });
}

/** The last part of a count's text key: the fate itself, except that `overdue` may become `delayed`. */
export function wordFor<Fate extends string>(fate: Fate, now: HeadlineReading) {
  return fate === 'overdue' ? overdueWord(now) : fate;
}

/** `look` chooses the icon and the colour. `counts` stand beside the word, or in its place. */
type StateWords = { readonly look: WorkState; readonly word?: string; readonly counts?: string };

/** The state that a period's counts of requests or messages show. Null if there are none, or no sign of trouble. */
function describeWork(
  work: MeasuredWork,
  isInOutage: boolean,
  now: HeadlineReading,
  text: Translate,
): StateWords | null {
  const { done, failed, overdue, pending } = work;
  const named = (look: WorkState) => ({ look, word: text(`headline.state.${look}`) });
  const late = work.late + overdue;
  const total = done + failed + overdue;
  if (total + pending === 0) return null;
  if (isInOutage && work.throughputPerS === 0) return named('stalled');
  if (failed + late > 0) {
    // There is room for two counts. The last is of overdue work: it lowers reliability, whereas late work is done.
    const [first, ...others] = (['failed', 'late', 'overdue'] as const).filter((fate) => work[fate] > 0);
    const share = text(`headline.bad.${wordFor(first!, now)}`, {
      count: formatCount(work[first!]),
      all: formatCount(total),
    });
    const second = others.findLast((fate) => fate !== 'failed');
    const secondCount = second
      ? [text(`headline.more.${wordFor(second, now)}`, { count: formatCount(work[second]) })]
      : [];
    const counts = [share, ...secondCount].join(text('stage.separator'));
    if (!isInOutage) return { look: 'falling-behind', counts };
    const look = failed >= late ? 'failing' : 'falling-behind';
    // Two counts leave no room for their summary.
    return secondCount.length > 0 ? { look, counts } : { ...named(look), counts };
  }
  if (done > 0) return null;
  return {
    look: isInOutage ? 'falling-behind' : 'idle',
    counts: text('headline.waiting', { count: formatCount(pending) }),
  };
}

export function hasOutage(report: WorkReport, group: string): boolean {
  return periodsOfGroup(report, group).some((period) => covers(period, report.headline.time));
}

/** Describes an outage that the main counts do not show: nodes disagree, a group suffers, or work is still waiting. */
function describeOutage(report: WorkReport, text: Translate): StateWords & { word: string } {
  if (report.lacking) return { look: 'falling-behind', word: text(`headline.${report.lacking}.word`) };
  const affected = report.groups.filter(({ name }) => hasOutage(report, name));
  for (const { name: group, recent } of affected) {
    const look = describeWork(recent, true, report.headline, text)?.look ?? 'idle';
    if (look !== 'idle' && look !== 'healthy') return { look, word: text(`headline.group.${look}`, { group }) };
  }
  const { name: group = '', recent } = { ...report.headline, ...(report.groups.length > 1 && affected[0]) };
  const counts =
    recent.pending > 0
      ? text('headline.waiting', { count: formatCount(recent.pending) })
      : text('headline.fate.done', { count: formatCount(recent.done) });
  return { look: 'falling-behind', word: group ? text('headline.in-groups', { groups: group, counts }) : counts };
}

/** The state when the period shows no trouble: healthy or idle, or falling behind if earlier work is still overdue. */
function describeCalm(now: HeadlineReading, text: Translate): StateWords {
  if (now.overdue > 0) return { look: 'falling-behind', counts: countOverdue(now, text) };
  const look = now.recent.done > 0 ? 'healthy' : 'idle';
  return { look, word: text(`headline.state.${look}`) };
}

function countOverdue(now: HeadlineReading, text: Translate): string {
  return text(`headline.all.${overdueWord(now)}`, { count: formatCount(now.overdue) });
}

/**
 * An outage that another has joined, after a further fault or a deadline later, has two starts. The state or the cause
 * may be of either.
 */
function describeLasting({ from }: RunOutage, { headline, periods }: WorkReport, text: Translate): string {
  const starts = periods.filter((period) => covers(period, headline.time) && period.countsFrom === undefined);
  const isJoined = starts.some(
    (period) => (period.cause?.time ?? 0) > from || period.from > from + (headline.overdueAfter ?? 0),
  );
  return isJoined ? text('headline.lasting.undated') : text('headline.lasting', { time: shortInstant(from) });
}

/** Whether one group has the outage, while others add their answers to the strip's counts. */
function isOutageOfOneGroup(report: WorkReport): boolean {
  const affected = report.groups.filter(({ name }) => hasOutage(report, name));
  return affected.length === 1 && affected[0]!.recent.done < report.headline.recent.done;
}

/** The most important fact beyond the period's counts, if any. */
function describeFact(report: WorkReport, text: Translate): string {
  const { headline, outages, lacking } = report;
  const { overdue, failed, recent } = headline;
  const lastOutage = outages.at(-1);
  if (lacking) {
    return text(hasEndedWithoutOutcome(headline) ? 'headline.decision.failed' : `headline.${lacking}.none`);
  }
  if (lastOutage?.to === null) return describeLasting(lastOutage, report, text);
  if (overdue > recent.overdue) return countOverdue(headline, text);
  // The counts above are the clients'. Another group, such as an async callee, may fail without an outage.
  const failing = maxBy(report.groups, (group) => group.recent.failed);
  if (failing?.recent.failed && recent.failed === 0) {
    const counts = text('headline.fate.failed', { count: formatCount(failing.recent.failed) });
    return text('headline.in-groups', { groups: failing.name, counts });
  }
  // An outage's last timeouts and late work come after its end, and would seem to deny that end.
  const hasRecentHarm = recent.failed + recent.late + recent.overdue > 0;
  if (lastOutage && !hasRecentHarm && findRecovery(report, lastOutage.from).at < Infinity) {
    return text('headline.ended', { time: shortInstant(lastOutage.to) });
  }
  return failed > recent.failed ? text('headline.earlier.failed', { count: formatCount(failed - recent.failed) }) : '';
}

/**
 * The state, and the `detail` on the line below it.
 * @param hasErrors a check has failed: wrong answers can be on time, but are not healthy
 */
export function describeState(
  report: WorkReport,
  hasErrors: boolean,
  text: Translate,
): StateWords & { detail: string } {
  const isInOutage = report.outages.at(-1)?.to === null;
  const isCountedWorkInOutage = report.ownPeriods.some((period) => covers(period, report.headline.time));
  const counted = describeWork(report.headline.recent, isCountedWorkInOutage, report.headline, text);
  const uncounted = isInOutage ? describeOutage(report, text) : null;
  const state: StateWords = counted ?? uncounted ?? describeCalm(report.headline, text);
  // The start of an outage would seem to hold for all the work that is counted above it.
  const namesGroup = counted && (!isCountedWorkInOutage || isOutageOfOneGroup(report));
  const fact = namesGroup && uncounted ? uncounted.word : describeFact(report, text);
  const detail = fact === state.counts ? '' : fact;
  if (!hasErrors) return { ...state, detail };
  if (isWell(state.look)) return { look: 'failing', word: text('headline.state.wrong'), detail };
  return { ...state, detail: text('headline.check-failed') };
}
