import type { ReactNode } from 'react';
import { nameUnit } from '../../../workers/analysis/runs/effect/words.ts';
import type { HeadlineSubject, WorkCounts } from '../../../workers/core/model/headline.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { formatCount, formatDuration } from '../../base/i18n/format.ts';
import { currentLanguage, useText } from '../../base/i18n/text.ts';
import { formatTick } from '../charts/amounts.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import type { RunHeadline } from './useHeadlines.ts';

/** The stacking order of a bar, from bottom to top. */
const FATES = ['done', 'failed', 'overdue', 'pending'] as const;

type Props = { readonly run: RunHeadline; readonly subject: HeadlineSubject; readonly end: Nanoseconds };

/** Counts each unit of work once, in the window in which it was offered, so a bar's height is the offered load. */
export function WorkChart({ run, subject: { unit, window }, end }: Props): ReactNode {
  const text = useText();
  const { now, windows, session } = run;
  const top = windows.reduce((most, { offered }) => Math.max(most, offered), 0);
  if (!now || top === 0) return null;
  const title = text('headline.fates', { unit: nameUnit(unit)[currentLanguage()], window: formatDuration(window) });
  const width = Math.max(windows.length, end / window);
  const pathOf = (fate: (typeof FATES)[number]): string =>
    windows
      .map((counts: WorkCounts, at) => {
        const below = FATES.slice(0, FATES.indexOf(fate)).reduce((sum, each) => sum + counts[each], 0);
        return counts[fate] > 0 ? `M${at + 0.05} ${top - below}h0.9v${-counts[fate]}h-0.9z` : '';
      })
      .join('');
  return (
    <section className="workchart">
      <h2>
        <RunLabel session={session} /> {title}
      </h2>
      <p className="fates">
        {FATES.map((fate) => (
          <span key={fate} data-fate={fate}>
            {text(`headline.fate.${fate}`, { count: formatCount(now[fate]) })}
            {fate === 'done' && now.late > 0 ? text('headline.done-late', { count: formatCount(now.late) }) : null}{' '}
          </span>
        ))}
      </p>
      <div className="plot" aria-hidden="true">
        <span className="top">{formatCount(top)}</span>
        <svg className="curves" viewBox={`0 0 ${width} ${top}`} preserveAspectRatio="none">
          {FATES.map((fate) => (
            <path key={fate} data-fate={fate} d={pathOf(fate)} />
          ))}
        </svg>
        <span className="from">0</span>
        <span className="until">{formatTick(width * window, width * window)}</span>
      </div>
    </section>
  );
}
