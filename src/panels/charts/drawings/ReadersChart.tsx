import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { formatCount } from '../../../base/i18n/format.ts';
import { useText, type Translate } from '../../../base/i18n/text.ts';
import { hueOfRun, logName, ofKind, withRun, type ChartOf, type ChartGroup, type RunChart } from '../groups.ts';
import { labelWidth, type ChartSize } from '../dimensions.ts';
import { ChartFrame } from './ChartFrame.tsx';

/** The greatest row height, with the readers' names below the log, and the least, with only their marks (px). */
const ROW_MAX = 46;
const ROW_MIN = 16;
const BAR = 10;
const LINE = 14;
const HEAD = 16;
/** Columns give way where they would leave the logs less width than this (px). */
const LOG_MIN = 64;
/** The logs' names are bold, and so much wider than a label. */
const BOLD = 1.15;

type Row = RunChart<'readers'> & { readonly log: ChartOf<'readers'>['logs'][number] };
type Word = readonly [text: string, className?: string];

function cellsOfRow({ log, run, names }: Row, markedKey: string | null, text: Translate) {
  const nobody: Word = [text('charts.nobody'), 'missing'];
  const name: Word = [withRun(run, logName(log, text)), 'rowname'];
  const consumers = log.consumers.map(({ node, position }): Word => [
    position === null ? names.node(node) : text('charts.reads-at', { node, position }, names),
  ]);
  const isStuck = log.leader === null || consumers.length === 0;
  return {
    log: markedKey && log.keys.includes(markedKey) ? [name, [`← ${markedKey}`, 'rowname']] : [name],
    leader: [log.leader === null ? nobody : [names.node(log.leader)]],
    followers: log.followers.map(({ node, isBehind }): Word => [names.node(node), isBehind ? 'behind' : '']),
    consumers: consumers.length > 0 ? consumers : [nobody],
    lag: [[log.lag === null ? '?' : formatCount(log.lag), isStuck && log.lag ? 'missing' : 'rowname']],
  } satisfies Record<string, Word[]>;
}

/** The columns that fit, and the left edge of the logs after them. */
function layOutColumns(rows: readonly ReturnType<typeof cellsOfRow>[], width: number, text: Translate) {
  let left = 4;
  const columns = (['log', 'lag', 'consumers', 'leader', 'followers'] as const).flatMap((id) => {
    const heading = text(`charts.column.${id}`);
    const texts = [heading, ...rows.map((row) => row[id].map(([word]) => word).join(' '))];
    const x = left;
    const right = x + Math.max(...texts.map(labelWidth)) * (id === 'log' ? BOLD : 1) + width / 48;
    if (id !== 'log' && right > width - LOG_MIN) return [];
    left = right;
    return { id, heading, x };
  });
  return { columns, left };
}

type Props = { readonly group: ChartGroup; readonly size: ChartSize; readonly markedKey: string | null };

/** A row for each log: who holds and reads it, and a bar with the slowest reader's lag and each reader's offset. */
export function ReadersChart({ group, size, markedKey }: Props): ReactNode {
  const text = useText();
  // Group the rows by log, so that a short chart shows both runs.
  const rows = ofKind(group, 'readers')
    .flatMap((run) => run.chart.logs.map((log): Row => ({ ...run, log })))
    .toSorted((a, b) => a.chart.logs.indexOf(a.log) - b.chart.logs.indexOf(b.log));
  // Rows that do not fit appear only in the table.
  const rowsMax = Math.floor((size.height - HEAD) / ROW_MIN);
  const shown = rows.length > rowsMax ? rows.slice(0, rowsMax - 1) : rows;
  const hidden = rows.length - shown.length;
  const rowHeight = Math.min(ROW_MAX, (size.height - HEAD) / Math.max(1, shown.length + Math.sign(hidden)));
  const words = shown.map((row) => cellsOfRow(row, markedKey, text));
  const { columns, left } = layOutColumns(words, size.width, text);
  const firstOffset = Math.min(...shown.map(({ log }) => log.start));
  const otherRunLogs = (group.scaledWith ?? []).flatMap((chart) => (chart.kind === 'readers' ? chart.logs : []));
  const ends = [...shown.map(({ log }) => log.end), ...otherRunLogs.map(({ end }) => end)];
  const lastOffset = Math.max(firstOffset + 1, ...ends);
  const x = scaleLinear([firstOffset, lastOffset], [left, size.width - labelWidth(formatCount(lastOffset)) - 10]);
  // A short bar has no room for names below it.
  const lines = size.width - left < 3 * LOG_MIN ? 0 : Math.floor((rowHeight - BAR - 8) / LINE);
  return (
    <ChartFrame size={size} className="chart readers" hiddenRows={hidden}>
      {columns.map((column) => (
        <text key={column.id} className="tick start" x={column.x} y={BAR + 1}>
          {column.heading}
        </text>
      ))}
      {shown.map((row, at) => (
        <g key={at} className={hueOfRun(row.letter)} transform={`translate(0 ${HEAD + at * rowHeight})`}>
          {columns.map((column) => (
            <text key={column.id} className={hueOfRun(row.letter)} x={column.x} y={BAR + 2}>
              {words[at]?.[column.id].map(([word, className]: Word, place) => (
                <tspan key={word} className={className} dx={place && 4}>
                  {word}
                </tspan>
              ))}
            </text>
          ))}
          <Log row={row} x={x} lines={lines} />
        </g>
      ))}
    </ChartFrame>
  );
}

/** `lines`: the number of lines of names that fit below the log. */
type LogProps = { readonly row: Row; readonly x: (offset: number) => number; readonly lines: number };

function Log({ row: { chart, log }, x, lines }: LogProps): ReactNode {
  const text = useText();
  const { start, end, read } = log;
  const known = read
    .flatMap((at, place) => (at === null ? [] : [{ at: Math.max(start, at), reader: chart.readers[place]! }]))
    .toSorted((a, b) => a.at - b.at);
  const isUnknown = known.length === 0 && chart.isIncomplete;
  // Until a reader has an offset in the log, the whole log is unread.
  const unreadFrom = known[0]?.at ?? start;
  const middle = (x(start) + x(end)) / 2;
  return (
    <>
      <rect className="log" x={x(start)} y={2} width={Math.max(0, x(end) - x(start))} height={BAR} rx={2} />
      {unreadFrom < end ? (
        <rect
          className={isUnknown ? 'unknown' : 'unread'}
          x={x(unreadFrom)}
          y={2.5}
          width={Math.max(0, x(end) - x(unreadFrom))}
          height={BAR - 1}
          rx={2}
        />
      ) : null}
      <text className="tick start" x={x(end) + 6} y={BAR + 1}>
        {formatCount(end)}
      </text>
      {isUnknown && lines > 0 ? (
        <text className="tick start" x={x(start)} y={BAR + 14}>
          {text('charts.offset-unknown')}
        </text>
      ) : null}
      {known.map(({ at, reader }, place) => {
        // Names extend towards the middle, where there is room, each on its own line.
        const isLeft = x(at) > middle;
        return (
          <g key={reader}>
            <path className="reader" d={`M${x(at)} ${BAR + 4}l4.5 7h-9z`} />
            {place < lines ? (
              <text
                className={isLeft ? 'tick end' : 'tick start'}
                x={x(at) + (isLeft ? -8 : 8)}
                y={BAR + 12 + place * LINE}
              >{`${reader} ${formatCount(at)}`}</text>
            ) : null}
          </g>
        );
      })}
    </>
  );
}
