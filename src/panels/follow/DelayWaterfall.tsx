import type { ReactNode } from 'react';
import { formatFigure } from '../../../workers/core/model/presentation/answer.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { DelaySpan, Followed } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';

/** The transmission and the propagation on one link share a row. */
type Row = { readonly start: number; readonly spans: [DelaySpan, ...DelaySpan[]] };

const isNetwork = ({ kind }: DelaySpan): boolean => kind === 'transmission' || kind === 'propagation';
const formatTime = (time: number): string => formatFigure('Ms', time / MILLISECOND);

function listRows(spans: readonly DelaySpan[]): Row[] {
  const rows: Row[] = [];
  let start = 0;
  for (const span of spans) {
    const last = rows.at(-1)?.spans;
    if (last && isNetwork(span) && isNetwork(last[0]) && last[0].where === span.where) last.push(span);
    else rows.push({ start, spans: [span] });
    start += span.duration;
  }
  return rows;
}

export function DelayWaterfall({ followed: { spans, delay } }: { readonly followed: Followed }): ReactNode {
  const text = useText();
  if (spans.length === 0) return null;
  return (
    <table className="delaywaterfall">
      <caption>{text('follow.time', { delay: formatTime(delay) })}</caption>
      <tbody>
        {listRows(spans).map((row) => (
          <WaterfallRow key={row.start} row={row} delay={delay} />
        ))}
      </tbody>
    </table>
  );
}

function WaterfallRow({ row: { start, spans }, delay }: { readonly row: Row; readonly delay: number }): ReactNode {
  const text = useText();
  const [{ where, kind }] = spans;
  const duration = spans.reduce((sum, span) => sum + span.duration, 0);
  return (
    <tr data-kind={isNetwork(spans[0]) ? 'network' : kind}>
      <th scope="row">
        {isNetwork(spans[0]) ? (
          <details>
            <summary>{where}</summary>
            {spans.map((span) => (
              <div key={span.kind}>
                {text(`follow.span.${span.kind}`)} {formatTime(span.duration)}
              </div>
            ))}
          </details>
        ) : (
          text(`follow.span.${kind}`, { where })
        )}
      </th>
      <td aria-hidden>
        <i style={{ marginLeft: `${(100 * start) / delay}%`, width: `${(100 * duration) / delay}%` }} />
      </td>
      <td>{formatTime(duration)}</td>
    </tr>
  );
}
