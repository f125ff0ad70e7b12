/** A run's state in words: whether users are affected, since when, and whether the outage is over. */
import { hasEndedWithoutOutcome, type RunOutage, type WorkReport } from '../../../workers/core/model/headline.ts';
import { SECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import type { WorkState } from '../../../workers/core/model/work/state.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { type Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'minus',
};

/** An instant to three digits, keeping all whole seconds: `4.52 s`. More digits if it would look exact: `2.005 s`. */
export function shortInstant(time: Nanoseconds): string {
  const seconds = time / SECOND;
  const digits = Number.isInteger(Number(seconds.toPrecision(3))) ? 4 : 3;
  return `${formatNumber(seconds, seconds < 100 ? digits : 6)} s`;
}

/** The counts of an outage's units of work, by their fate. */
export function outageCounts(outage: RunOutage, text: Translate): string {
  return (['failed', 'late', 'overdue'] as const)
    .filter((fate) => outage[fate] > 0)
    .map((fate) => text(`headline.trouble.${fate}`, { count: formatCount(outage[fate]) }))
    .join(text('stage.separator'));
}

function troubleLine({ headline: { overdue, failed }, outages }: WorkReport, text: Translate): string | null {
  const last = outages.at(-1);
  if (last?.to === null) return text('headline.lasting', { time: shortInstant(last.from) });
  if (overdue > 0) return text('headline.trouble.overdue', { count: formatCount(overdue) });
  if (last) return text('headline.ended', { time: shortInstant(last.to) });
  return failed > 0 ? text('headline.trouble.failed', { count: formatCount(failed) }) : null;
}

/**
 * The line below the state: the most important detail, if any.
 * @param hasErrors a check has failed, which the state does not reflect, since wrong answers can be on time too
 */
export function stateDetail(report: WorkReport, hasErrors: boolean, text: Translate): string {
  const { headline } = report;
  const { agreement, state, pending } = headline;
  if (hasErrors) return text('headline.check-failed');
  if (agreement?.value === null) {
    return text(hasEndedWithoutOutcome(headline) ? 'headline.decision.failed' : `headline.${agreement.on}.none`);
  }
  const isWaiting = state === 'idle' && pending > 0;
  return troubleLine(report, text) ?? (isWaiting ? text('headline.waiting', { count: formatCount(pending) }) : '');
}
