import type { ReactNode } from 'react';
import { formatCount } from '../../base/i18n/format.ts';
import { useText } from '../../base/i18n/text.ts';
import { formatAmount } from '../charts/amounts.ts';
import { NumberTable } from '../charts/NumberTable.tsx';
import { RunLabel } from '../settings/RunLabel.tsx';
import { inMilliseconds } from './figures.ts';
import { hasOutage, wordFor } from './state.ts';
import type { RunHeadline } from './useHeadlines.ts';
import { formatReliability } from '../../../workers/core/util/share.ts';

const COUNTS = ['done', 'late', 'failed', 'overdue', 'pending'] as const;

/** The figures of each group of clients or consumers, over the run so far. One group alone is the headline. */
export function Groups({ run }: { readonly run: RunHeadline }): ReactNode {
  const text = useText();
  const { report, session } = run;
  if (!report || report.groups.length < 2) return null;
  const offered = report.groups.reduce((sum, group) => sum + group.offered, 0);
  const countNames = COUNTS.map((count) => text(`headline.count.${wordFor(count, report.headline)}`));
  const columns = [
    text('headline.group'),
    text('headline.outage'),
    text('headline.reliability'),
    'p99',
    text('headline.deadline'),
    ...countNames,
  ];
  const rows = report.groups.map((group) => ({
    name: group.name,
    cells: [
      hasOutage(report, group.name) ? <span className="outage">{text('headline.ongoing')}</span> : null,
      group.reliability === null ? '–' : formatReliability(group.reliability),
      group.delayP99Ms === null ? '–' : inMilliseconds(group.delayP99Ms),
      group.overdueAfter === null ? '–' : formatAmount(group.overdueAfter, 'time'),
      ...COUNTS.map((count) => formatCount(group[count])),
    ],
  }));
  return (
    <section className="workgroups">
      <h2>
        <RunLabel session={session} /> {text('headline.groups')}
      </h2>
      <NumberTable className="tbl" columns={columns} rows={rows} />
      {offered > report.headline.offered ? <p className="muted">{text('headline.groups.overlap')}</p> : null}
    </section>
  );
}
