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
const OUTCOMES = ['done', 'failed', 'overdue', 'pending'] as const;

type Props = { readonly run: RunHeadline; readonly subject: HeadlineSubject; readonly end: Nanoseconds };

/** Counts each unit of work once, in the window in which it was offered, so a bar's height is the offered load. */
export function WorkChart({ run, subject: { unit, window }, end }: Props): ReactNode {
  const text = useText();
  const { now, windows, session } = run;
  const top = windows.reduce((most, { offered }) => Math.max(most, offered), 0);
  if (!now || top === 0) return null;
  const title = text('headline.outcomes', { unit: nameUnit(unit)[currentLanguage()], window: formatDuration(window) });
  const width = Math.max(windows.length, end / window);
  const pathOf = (outcome: (typeof OUTCOMES)[number]): string =>
    windows
      .map((counts: WorkCounts, at) => {
        const below = OUTCOMES.slice(0, OUTCOMES.indexOf(outcome)).reduce((sum, each) => sum + counts[each], 0);
        return counts[outcome] > 0 ? `M${at + 0.05} ${top - below}h0.9v${-counts[outcome]}h-0.9z` : '';
      })
      .join('');
  return (
    <section className="workchart">
      <h2>
        <RunLabel session={session} /> {title}
      </h2>
      <p className="outcomes">
        {OUTCOMES.map((outcome) => (
          <span key={outcome} data-outcome={outcome}>
            {text(`headline.outcome.${outcome}`, { count: formatCount(now[outcome]) })}
            {outcome === 'done' && now.late > 0
              ? text('headline.done-late', { count: formatCount(now.late) })
              : null}{' '}
          </span>
        ))}
      </p>
      <div className="plot" aria-hidden="true">
        <span className="top">{formatCount(top)}</span>
        <svg className="curves" viewBox={`0 0 ${width} ${top}`} preserveAspectRatio="none">
          {OUTCOMES.map((outcome) => (
            <path key={outcome} data-outcome={outcome} d={pathOf(outcome)} />
          ))}
        </svg>
        <span className="from">0</span>
        <span className="until">{formatTick(width * window, width * window)}</span>
      </div>
    </section>
  );
}
