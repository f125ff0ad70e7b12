/** A run's state in words: whether users suffer, since when, and whether it is over. */
import {
  hasEndedWithoutOutcome,
  type HeadlineSubject,
  type RunOutage,
  type WorkReport,
} from '../../../workers/core/model/headline.ts';
import { SECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import type { WorkState } from '../../../workers/core/model/work/state.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { translateOr, type Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'minus',
};

/** An instant to three digits, and all of its whole seconds: `4.52 s`. A whole second would read as exact: `2.005 s`. */
export function shortInstant(time: Nanoseconds): string {
  const seconds = time / SECOND;
  const digits = Number.isInteger(Number(seconds.toPrecision(3))) ? 4 : 3;
  return `${formatNumber(seconds, seconds < 100 ? digits : 6)} s`;
}

/** The rounded ends of an outage give its length to within this share. */
const SPAN_ERROR = 0.2;

/** The ends of an outage, with as many digits as it takes to tell its length. */
export function spanOf(from: Nanoseconds, to: Nanoseconds): { readonly from: string; readonly to: string } {
  const [start, end] = [from / SECOND, to / SECOND];
  const lengthIn = (digits: number): number => Number(end.toPrecision(digits)) - Number(start.toPrecision(digits));
  const digits = [3, 4, 5, 6].find((each) => Math.abs(lengthIn(each) - (end - start)) <= SPAN_ERROR * (end - start));
  const write = (time: Nanoseconds): string =>
    digits && digits > 3 ? `${formatNumber(time / SECOND, digits)} s` : shortInstant(time);
  return { from: write(from), to: write(to) };
}

function agreementLine({ headline }: WorkReport, text: Translate): string | null {
  const { agreement } = headline;
  if (!agreement) return null;
  const { on, value, since } = agreement;
  if (on === 'lock') return value === null ? text('headline.lock.none') : null;
  if (hasEndedWithoutOutcome(headline)) return text('headline.decision.failed');
  const shown = translateOr(`outcome.${value}`, value ?? '');
  return text(`headline.${on}.${value === null ? 'none' : 'some'}`, { value: shown, time: shortInstant(since) });
}

/** What has become of the units of an outage. */
export function outageCounts(outage: RunOutage, text: Translate): string {
  return (['failed', 'late', 'overdue'] as const)
    .filter((fate) => outage[fate] > 0)
    .map((fate) => text(`headline.trouble.${fate}`, { count: formatCount(outage[fate]) }))
    .join(text('stage.separator'));
}

function lastingLines(outage: RunOutage, { groups }: WorkReport, text: Translate): readonly string[] {
  const counts = outageCounts(outage, text);
  const isPartial = counts !== '' && outage.groups.length > 0 && outage.groups.length < groups.length;
  return [
    text('headline.lasting', { time: shortInstant(outage.from) }),
    isPartial ? text('headline.in-groups', { groups: outage.groups, counts }) : counts,
  ];
}

/** The outages so far, or else the few failures that make none. */
function outageLines(report: WorkReport, text: Translate): readonly (string | false)[] {
  const { headline, outages } = report;
  const last = outages.at(-1);
  if (last?.to === null) return lastingLines(last, report, text);
  const left = headline.overdue > 0 && text('headline.left', { count: formatCount(headline.overdue) });
  if (!last) return [headline.failed > 0 && text('headline.strays', { count: formatCount(headline.failed) }), left];
  const span = { ...spanOf(last.from, last.to), count: outages.length };
  return [left, text(outages.length > 1 ? 'headline.recovered.often' : 'headline.recovered', span)];
}

function uneventfulLine({ headline: { state, pending, done } }: WorkReport, text: Translate): string {
  if (state === 'healthy') return text('headline.no-outage');
  if (pending === 0) return text(done > 0 ? 'headline.finished' : 'headline.no-work');
  return done > 0 ? text('headline.unread', { count: formatCount(pending) }) : text('headline.waiting');
}

/**
 * The line below the state.
 * @param hasErrors a check has failed, which the state does not see: wrong answers come in time too
 */
export function stateDetail(
  report: WorkReport,
  hasErrors: boolean,
  { unit }: HeadlineSubject,
  text: Translate,
): string {
  const { offered, agreement } = report.headline;
  if (unit === 'packets') return text(offered > 0 ? 'headline.own-packets' : 'headline.no-packets');
  const agreed = agreementLine(report, text);
  const lines = agreed && agreement?.value === null ? [agreed] : [...outageLines(report, text), agreed];
  const all = [hasErrors && text('headline.check-failed'), ...lines];
  return all.filter(Boolean).join(' · ') || uneventfulLine(report, text);
}
