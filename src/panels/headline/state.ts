/** A run's state in words: whether users suffer, since when, and whether it is over. */
import type { HeadlineSubject, RunOutage, WorkReport } from '../../../workers/core/model/headline.ts';
import { SECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { isWell, type WorkState } from '../../../workers/core/model/work/state.ts';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import type { Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'minus',
};

/** An instant to three digits, and all of its whole seconds: `4.52 s`. */
export function shortInstant(time: Nanoseconds): string {
  return `${formatNumber(time / SECOND, time < 100 * SECOND ? 3 : 6)} s`;
}

/** A protocol's own packets say nothing about its health: routers that count to infinity deliver them all. */
export function stateTitle(
  { headline: { state, since } }: WorkReport,
  { unit }: HeadlineSubject,
  text: Translate,
): string {
  if (unit === 'packets') return text('headline.no-users');
  if (isWell(state) || since === null) return text(`headline.state.${state}`);
  return text('headline.state.since', { state: text(`headline.state.${state}`), time: shortInstant(since) });
}

function agreementLine({ headline: { agreement } }: WorkReport, text: Translate): string | null {
  if (!agreement) return null;
  const { on, value, since } = agreement;
  if (on === 'lock') return value === null ? text('headline.lock.none') : null;
  return text(`headline.${on}.${value === null ? 'none' : 'some'}`, { value: value ?? '', time: shortInstant(since) });
}

/** What has become of the units of an outage. */
export function outageCounts(outage: RunOutage, text: Translate): string {
  return (['failed', 'late', 'overdue'] as const)
    .filter((fate) => outage[fate] > 0)
    .map((fate) => text(`headline.trouble.${fate}`, { count: formatCount(outage[fate]) }))
    .join(text('stage.separator'));
}

function troubleLine({ headline, groups, outages }: WorkReport, text: Translate): string {
  const outage = outages.find(({ to }) => to === null);
  const suffering = groups.filter(({ state }) => !isWell(state));
  const counts = outage
    ? outageCounts(outage, text)
    : text('headline.growing', {
        count: formatCount(Math.max(...[headline, ...groups].map(({ pending }) => pending))),
      });
  const isPartial =
    suffering.length > 0 && (suffering.length < groups.length || headline.overdue + headline.failed === 0);
  return isPartial ? text('headline.in-groups', { groups: suffering.map(({ name }) => name), counts }) : counts;
}

/** The line below the state. */
export function stateDetail(report: WorkReport, { unit }: HeadlineSubject, text: Translate): string {
  if (unit === 'packets') return text('headline.own-packets');
  const { state, agreement, pending, done } = report.headline;
  const last = report.outages.at(-1);
  const agreed = agreementLine(report, text);
  if (agreed && agreement?.value === null) return agreed;
  if (!isWell(state)) return troubleLine(report, text);
  const past = last && text('headline.recovered', { from: shortInstant(last.from), to: shortInstant(last.to ?? 0) });
  if (agreed || past) return [past, agreed].filter(Boolean).join(' · ');
  if (state === 'healthy') return text('headline.no-outage');
  return text(pending > 0 ? 'headline.waiting' : done > 0 ? 'headline.finished' : 'headline.no-work');
}
