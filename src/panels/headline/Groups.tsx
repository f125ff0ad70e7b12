import type { ReactNode } from 'react';
import { nameUnit } from '../../../workers/analysis/runs/effect/words.ts';
import type { HeadlineUnit } from '../../../workers/core/model/headline.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { currentLanguage, useText } from '../../base/i18n/text.ts';
import { formatAmount } from '../charts/amounts.ts';
import { NumberTable } from '../charts/NumberTable.tsx';
import { RunLabel } from '../settings/RunLabel.tsx';
import { inMilliseconds } from './figures.ts';
import { hasOutage } from './state.ts';
import type { RunHeadline } from './useHeadlines.ts';
import { formatReliability } from '../../../workers/core/util/share.ts';

const COUNTS = ['done', 'late', 'failed', 'overdue', 'pending'] as const;

type Props = { readonly run: RunHeadline; readonly unit: HeadlineUnit };

/** The figures of one group alone are the headline's, which leaves only its deadline to tell. */
function Deadline({ run: { now }, unit }: Props): ReactNode {
  const text = useText();
  if (!now?.overdueAfter) return null;
  const slots = { limit: formatAmount(now.overdueAfter, 'time'), unit: nameUnit(unit)[currentLanguage()] };
  return <p className="workgroups muted">{text('headline.deadline.only', slots)}</p>;
}

/** The figures of each group of clients or consumers, over the run so far. */
export function Groups({ run, unit }: Props): ReactNode {
  const text = useText();
  const { report, session } = run;
  if (!report || report.groups.length < 2) return <Deadline run={run} unit={unit} />;
  const offered = report.groups.reduce((sum, group) => sum + group.offered, 0);
  const countNames = COUNTS.map((count) => text(`headline.count.${count}`));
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
