import { use, useEffect, useRef, type ReactNode } from 'react';
import { formatFigure } from '../../../workers/core/model/presentation/answer.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import type { DelaySpan } from '../../../workers/service/contract.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { translate, useText } from '../../base/i18n/text.ts';
import { timerLine } from '../caption/describe.ts';
import '../charts/waterfall.css';
import './follow.css';

/** Beyond this many rows, links that follow each other share one. */
const ROWS_MAX = 12;
const NETWORK = ['queue', 'transmission', 'propagation'] as const;

type Row = { readonly start: number; readonly spans: [DelaySpan, ...DelaySpan[]] };

const isNetwork = ({ kind, where }: DelaySpan): boolean =>
  where.includes(' → ') && NETWORK.some((each) => each === kind);
const sumOf = (spans: readonly DelaySpan[]): number => spans.reduce((sum, span) => sum + span.duration, 0);
const formatSum = (spans: readonly DelaySpan[]): string => formatFigure('Ms', sumOf(spans) / MILLISECOND);

/** Groups spans into rows. Consecutive spans on one link share a row; with `joinsLinks`, those on any links do. */
function listRows(spans: readonly DelaySpan[], joinsLinks = false): Row[] {
  const rows: Row[] = [];
  let start = 0;
  for (const span of spans) {
    const rowSpans = rows.at(-1)?.spans;
    const continuesOnNetwork = rowSpans && isNetwork(span) && isNetwork(rowSpans[0]);
    if (continuesOnNetwork && (joinsLinks || rowSpans[0].where === span.where)) rowSpans.push(span);
    else rows.push({ start, spans: [span] });
    start += span.duration;
  }
  return joinsLinks || rows.length <= ROWS_MAX ? rows : listRows(spans, true);
}

/** In Present, where a clicker cannot scroll, scrolls to the one that explains most of the delay. */
function useRowInView(at: number) {
  const table = useRef<HTMLTableElement>(null);
  useEffect(() => {
    const { rows, parentElement: box } = table.current ?? {};
    const [first, row] = [rows?.[0], rows?.[at]];
    if (!first || !row || !box?.closest('.slide .stageview')) return undefined;
    const observer = new ResizeObserver(() => {
      const isBelow = row.offsetTop + 1.5 * row.offsetHeight > box.clientHeight;
      box.scrollTop = isBelow ? row.offsetTop - first.offsetTop - first.offsetHeight : 0;
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [at]);
  return table;
}

type Props = { readonly spans: readonly DelaySpan[]; readonly title?: ReactNode };

export function DelayWaterfall({ spans, title }: Props): ReactNode {
  const text = useText();
  const rows = listRows(spans);
  const lengths = rows.map((row) => sumOf(row.spans));
  const table = useRowInView(lengths.indexOf(Math.max(...lengths)));
  if (spans.length === 0) return null;
  const percent = (time: number): string => `${(100 * time) / sumOf(spans)}%`;
  return (
    <table ref={table} className="delaywaterfall">
      <caption>
        {title} {text('follow.time', { delay: formatSum(spans) })}
      </caption>
      <tbody>
        {rows.map((row) => (
          <tr key={row.start}>
            <th scope="row">
              <RowName {...row} />
            </th>
            <td aria-hidden>
              <div style={{ marginLeft: percent(row.start), width: percent(sumOf(row.spans)) }}>
                {row.spans.map(({ kind, duration }, at) => (
                  <i key={at} data-kind={kind} style={{ flexGrow: duration }} />
                ))}
              </div>
            </td>
            <td>{formatSum(row.spans)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function RowName({ spans }: Row): ReactNode {
  const text = useText();
  const [{ where, kind, timer, retriedAt }] = spans;
  const line = timer && timerLine(timer, 'next');
  const ending = line && translate(line.key, line.args, use(NamesContext));
  if (ending && retriedAt) return text('follow.span.until-retry', { ending, retriedAt });
  if (ending) return text('follow.span.until', { ending });
  if (kind !== 'transmission' && kind !== 'propagation' && !isNetwork(spans[0])) {
    return text(`follow.span.${kind}`, { where });
  }
  const linkEnds = spans.flatMap((span) => span.where.split(' → '));
  // The ends alternate between sender and receiver. Keep the first sender, and each receiver that is no repeat.
  const route = linkEnds.filter((name, at) => at === 0 || (at % 2 === 1 && name !== linkEnds[at - 2]));
  return (
    <details>
      <summary>{(route.length > 2 * ROWS_MAX ? [...route.slice(0, ROWS_MAX), '…'] : route).join(' → ')}</summary>
      {NETWORK.map((part) => (
        <div key={part}>
          {text(`follow.link.${part}`)} {formatSum(spans.filter((span) => span.kind === part))}
        </div>
      ))}
    </details>
  );
}
