import type { ReactNode } from 'react';
import { formatCount, formatNumber } from '../../base/i18n/format.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { latency, type Amount } from './amounts.ts';
import { countOf, failedPercent, percentileOf, windowOf } from './figures.ts';
import { useMeasures } from '../../run/state/measures.ts';
import './figures.css';

/**
 * How the requests before the playhead fared: the 99th percentile of the answers of late large, their median small, and
 * how many failed, where some did. On a phone only one of them.
 */
export function Figures({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const measures = useMeasures(session, 'charts');
  // Where no requests are measured, there is nothing to say.
  if (measures && windowOf(measures) === null) return null;
  const failed = failedPercent(measures);
  const count = countOf(measures);
  const counted = count ? text(runtimeKey(`metric.${count.metric}.short`)) : '';
  return (
    <dl className="figures">
      <Figure
        long={text('charts.p99.long', { seconds: windowOf(measures) })}
        short={text('charts.p99', { seconds: windowOf(measures) })}
        amount={amountOf(percentileOf(measures, 99))}
        className="large"
      />
      <Figure long={text('charts.median')} amount={amountOf(percentileOf(measures, 50))} className="small" />
      {failed > 0 ? (
        <Figure
          long={text('charts.failed')}
          amount={{ number: `${formatNumber(failed, 2)}%`, unit: '' }}
          className="small failed"
        />
      ) : null}
      {count ? (
        <Figure
          long={text('charts.so-far', { name: counted })}
          short={counted}
          amount={{ number: formatCount(count.value), unit: '' }}
          className="small count"
        />
      ) : null}
    </dl>
  );
}

function amountOf(time: number | null): Amount | null {
  return time === null ? null : latency(time);
}

type FigureProps = {
  readonly long: string;
  readonly short?: string;
  readonly amount: Amount | null;
  readonly className: string;
};

function Figure({ long, short = long, amount, className }: FigureProps): ReactNode {
  return (
    <div className={className}>
      <dt>
        <span className="long">{long}</span>
        <span className="short">{short}</span>
      </dt>
      <dd>
        {amount?.number ?? '–'}
        {amount?.unit ? <small> {amount.unit}</small> : null}
      </dd>
    </div>
  );
}
