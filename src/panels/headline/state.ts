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

/** `last 1 s`. A start time would be taken for that of the state or the outage beside it. */
export function periodName({ from, to }: MeasuredWork['period'], window: Nanoseconds, text: Translate): string {
  if (from === to && to > 0) return text('headline.now');
  if (isCutShort({ from, to }, window)) {
    return text('headline.last', { window: formatFigure('Ms', (to - from) / MILLISECOND) });
  }
  return to < window ? text('headline.from-start') : text('headline.last', { window: formatDuration(window) });
}

/** The last word of a count's text key. */
export function wordFor<Fate extends string>(fate: Fate, now: HeadlineReading) {
  return fate === 'overdue' ? overdueWord(now) : fate;
}

/** The counts of an outage's units of work, by their fate. */
export function outageCounts(outage: RunOutage, now: HeadlineReading, text: Translate): string {
  return (['failed', 'late', 'overdue'] as const)
    .filter((fate) => outage[fate] > 0)
    .map((fate) => text(`headline.fate.${wordFor(fate, now)}`, { count: formatCount(outage[fate]) }))
    .join(text('stage.separator'));
}

/** `look` chooses the icon and the colour. `counts` stand beside the word, or in its place. */
type StateWords = { readonly look: WorkState; readonly word?: string; readonly counts?: string };

/** @returns null if the period has no work, or all of it was served */
function describeWork(
  work: MeasuredWork,
  isInOutage: boolean,
  now: HeadlineReading,
  text: Translate,
): StateWords | null {
  const { done, failed, overdue, pending } = work;
  const named = (look: WorkState) => ({ look, word: text(`headline.state.${look}`) });
  const late = work.late + overdue;
  const all = done + failed + overdue;
  if (all + pending === 0) return null;
  if (isInOutage && work.throughputPerS === 0) return named('stalled');
  if (failed + late > 0) {
    // Reliability counts late work as done, so the first count is of the units that it misses.
    const [first, second] = (['failed', 'overdue', 'late'] as const).filter((fate) => work[fate] > 0);
    const share = text(`headline.${work.reliability === null ? 'new' : 'bad'}.${wordFor(first!, now)}`, {
      count: formatCount(work[first!]),
      all: formatCount(all),
    });
    const more =
      failed > 0 && second ? [text(`headline.new.${wordFor(second, now)}`, { count: formatCount(work[second]) })] : [];
    const counts = [share, ...more].join(text('stage.separator'));
    if (!isInOutage) return { look: 'falling-behind', counts };
    const look = failed >= late ? 'failing' : 'falling-behind';
    // Two counts leave no room for their summary.
    return more.length > 0 ? { look, counts } : { ...named(look), counts };
  }
  return done === 0
    ? {
        look: isInOutage ? 'falling-behind' : 'idle',
        counts: text('headline.waiting', { count: formatCount(pending) }),
      }
    : null;
}

export function hasOutage(report: WorkReport, group: string): boolean {
  return periodsOfGroup(report, group).some((period) => covers(period, report.headline.time));
}

/** An outage that the strip's own counts do not show: that of a group behind them, or of work that is still waiting. */
function describeOutage(report: WorkReport, text: Translate): StateWords {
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

/** A period without harm is not healthy while earlier work is still overdue. */
function describeCalm(now: HeadlineReading, text: Translate): StateWords {
  if (now.overdue > 0) return { look: 'falling-behind', counts: countOverdue(now, text) };
  const look = now.recent.done > 0 ? 'healthy' : 'idle';
  return { look, word: text(`headline.state.${look}`) };
}

function countOverdue(now: HeadlineReading, text: Translate): string {
  return text(`headline.all.${overdueWord(now)}`, { count: formatCount(now.overdue) });
}

/** The most important fact beyond the period's counts, if any. */
function describeFact(report: WorkReport, text: Translate): string {
  const { headline, outages, lacking } = report;
  const { overdue, failed, recent } = headline;
  const last = outages.at(-1);
  if (lacking) {
    return text(hasEndedWithoutOutcome(headline) ? 'headline.decision.failed' : `headline.${lacking}.none`);
  }
  if (last?.to === null) return text('headline.lasting', { time: shortInstant(last.from) });
  if (overdue > recent.overdue) return countOverdue(headline, text);
  // An outage's last timeouts and late work come after its end, and would seem to deny that end.
  if (last && recent.failed + recent.late + recent.overdue === 0 && findRecovery(report, last.from).at < Infinity) {
    return text('headline.ended', { time: shortInstant(last.to) });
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
  const isOwn = report.ownPeriods.some((period) => covers(period, report.headline.time));
  const state: StateWords =
    describeWork(report.headline.recent, isOwn, report.headline, text) ??
    (isInOutage ? describeOutage(report, text) : describeCalm(report.headline, text));
  const fact = describeFact(report, text);
  const detail = fact === state.counts ? '' : fact;
  if (!hasErrors) return { ...state, detail };
  if (isWell(state.look)) return { look: 'failing', word: text('headline.state.wrong'), detail };
  return { ...state, detail: text('headline.check-failed') };
}
