/** A run's state in words: the counts of the strip's window, and nothing else. */
import { periodsOfGroup, type HeadlineReading, type WorkReport } from '../../../workers/core/model/headline.ts';
import { countJudged } from '../../../workers/core/model/work/measure.ts';
import { covers, isWell, type WorkState } from '../../../workers/core/model/work/state.ts';
import { formatCount } from '../../base/i18n/format.ts';
import type { Translate } from '../../base/i18n/text.ts';
import type { IconName } from '../../base/ui/icons.tsx';

export const stateIcons: { readonly [state in WorkState]: IconName } = {
  healthy: 'check',
  'falling-behind': 'warning',
  failing: 'close',
  stalled: 'stop',
  idle: 'clock',
};

export function hasOutage(report: WorkReport, group: string): boolean {
  return periodsOfGroup(report, group).some((period) => covers(period, report.headline.time));
}

/** `look` chooses the icon and the colour. */
type State = { readonly look: WorkState; readonly words: string };

/** The worst of a group's counts; null if none is bad. Work that is overdue still waits, whenever it began. */
function describeHarm(
  { recent, overdue, pending }: WorkReport['groups'][number] | HeadlineReading,
  text: Translate,
): State | null {
  const share = (count: number) => ({ count: formatCount(count), all: formatCount(countJudged(recent)) });
  if (recent.failed > 0) return { look: 'failing', words: text('headline.bad.failed', share(recent.failed)) };
  if (overdue > 0) {
    const words = text('headline.waiting', { count: formatCount(overdue + pending) });
    return { look: recent.done > 0 ? 'falling-behind' : 'stalled', words };
  }
  return recent.late > 0 ? { look: 'falling-behind', words: text('headline.bad.late', share(recent.late)) } : null;
}

function describeCounts({ headline, groups }: WorkReport, text: Translate): State {
  // The headline leaves out the work behind the clients, such as a consumer's.
  const [behind] = groups.flatMap((group) => {
    const harm = describeHarm(group, text);
    return harm ? { ...harm, words: text('headline.in-groups', { groups: group.name, counts: harm.words }) } : [];
  });
  const harm = describeHarm(headline, text) ?? behind;
  if (harm) return harm;
  if (headline.recent.done > 0) return { look: 'healthy', words: text('headline.state.healthy') };
  const { pending } = headline;
  return {
    look: 'idle',
    words: pending > 0 ? text('headline.waiting', { count: formatCount(pending) }) : text('headline.state.idle'),
  };
}

/** @param hasErrors a check has failed: wrong answers can be on time, but are not healthy */
export function describeState(report: WorkReport, hasErrors: boolean, text: Translate): State {
  const state = describeCounts(report, text);
  return hasErrors && isWell(state.look) ? { look: 'failing', words: text('headline.state.wrong') } : state;
}
