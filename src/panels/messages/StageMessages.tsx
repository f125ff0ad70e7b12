import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { countMessages, isEventful, type MessageRow } from '../../../workers/core/model/presentation/messages.ts';
import { useText } from '../../base/i18n/text.ts';
import { withLocalNames } from '../../run/frames/local-names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useMeasures } from '../../run/state/measures.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { chooseColumns, slotAt } from './columns.ts';
import { Holder, linesOf, MARGINS, type Grid } from './Holder.tsx';
import { Trail } from './Trail.tsx';
import { sharesOf, SMALL, wordOf } from './words.ts';
import './messages.css';

/** Heights (px): of a message, between two holders, and of the trails, in messages. */
const [CELL_MIN, CELL_MAX, GAP, TRAIL_LINES] = [15, 42, 4, 2.4];
const NAMED_CROSSING = 58;
/** In more room than this, everything is drawn larger (px). */
const ROOMY = { width: 680, height: 300 };

const isSameStream = (a: MessageRow, b: MessageRow): boolean => a.origin === b.origin && a.topic === b.topic;

/** Each sender, followed by its receivers. Their messages are aligned by number. */
export function StageMessages({ session, view, ...room }: StageViewProps): ReactNode {
  const text = useText();
  const all = (useMeasures(session, 'messages')?.messages ?? [])
    .filter(({ origin, holder }) => origin === (view.id ?? origin) && (view.nodes?.includes(holder) ?? true))
    .map(withoutNeedlessLabels);
  const zoom = Math.max(1, Math.min(room.width / ROOMY.width, room.height / ROOMY.height));
  const [width, height] = [room.width / zoom, room.height / zoom];
  const isAtStep = useStore(session.store, ({ litStep }) => Boolean(litStep));
  if (all.length === 0) return <NothingYet session={session} view={view} />;
  const streamOf = (row: MessageRow): number => all.findIndex((other) => isSameStream(row, other));
  const hasTrails = all.length === 2 && all[0]!.ranges.some(({ cell }) => cell.trail);
  const shares = all.length === 2 ? withLocalNames(sharesOf(all[1]!), sessionNames(session)) : '';
  const sorted = all.toSorted((a, b) => streamOf(a) - streamOf(b));
  const { rows, tops, line } = stack(sorted, hasTrails, height - (shares ? MARGINS : 0));
  const hidden = sorted.filter((row) => row.role !== 'sends' && !rows.includes(row));
  const { lost } = countMessages(hidden.flatMap(({ ranges }) => ranges));
  const ofStep = isAtStep ? numberInEvent(session, rows[0]!) : undefined;
  const marked = [ofStep, view.mark].map(Number).filter((number) => number > 0);
  const grid = gridOf(rows, marked, hasTrails, width, line);
  const { frame } = grid;
  const framed = tops[rows.findLastIndex((row) => isSameStream(row, rows[0]!)) + 1]!;
  return (
    <>
      <svg className="stagemessages" viewBox={`0 -2 ${width} ${tops.at(-1)!}`}>
        {frame ? (
          <rect className="viewmark" x={frame.x - frame.width / 2} width={frame.width} height={framed - GAP} rx={8} />
        ) : null}
        {rows.map((row, at) => (
          <g key={at} data-holder={row.holder} transform={`translate(0 ${tops[at]})`}>
            <Holder row={row} grid={grid} />
          </g>
        ))}
        <g transform={`translate(0 ${line + MARGINS + GAP / 2})`} fontSize={SMALL}>
          {(hasTrails ? grid.columns : []).map((column) => (
            <Trail
              key={column.from}
              {...column}
              trail={slotAt(rows[0]!, column)?.cell.trail ?? []}
              number={column.from}
              height={TRAIL_LINES * line}
              isNamed={column === frame}
            />
          ))}
        </g>
      </svg>
      {shares ? <p className="viewkey">{shares}</p> : null}
      {rows.length < all.length ? (
        <p className="viewkey">{text(lost > 0 ? 'messages.more-lost' : 'messages.more', { lost })}</p>
      ) : null}
    </>
  );
}

/** A key that all messages share tells nothing, nor does a handler that the row is named after. */
function withoutNeedlessLabels(row: MessageRow): MessageRow {
  const labels = [...new Set(row.ranges.flatMap(({ cell }) => [cell.label || [], cell.againBy ?? []].flat()))];
  if (row.role === 'sends' ? labels.length > 1 : labels.some((label) => label !== row.holder)) return row;
  return { ...row, ranges: row.ranges.map((range) => ({ ...range, cell: { ...range.cell, label: '', againBy: '' } })) };
}

/** The sender's message that the event at the playhead is about. */
function numberInEvent({ player }: StageViewProps['session'], { origin }: MessageRow): unknown {
  const notes =
    player.frame()?.current?.effects.flatMap((effect) => (effect.kind === 'note' ? [effect.args] : [])) ?? [];
  const own = notes.filter((args) => (args['origin'] ?? args['client'] ?? args['node']) === origin);
  const numbers = new Set(own.flatMap((args) => Number(args['number'] ?? args['message']) || []));
  return numbers.size === 1 ? [...numbers][0] : undefined;
}

/** The rows that fit, their upper edges followed by the end, and the height of a message. Uneventful rows go first. */
function stack(all: readonly MessageRow[], hasTrails: boolean, height: number) {
  const rows = [...all];
  const linesIn = (count: number): number =>
    rows.slice(0, count).reduce((sum, row) => sum + linesOf(row), hasTrails && count > 0 ? TRAIL_LINES : 0);
  const fitting = (): number =>
    (height - Math.min(all.length, rows.length + 1) * (MARGINS + GAP)) / linesIn(rows.length);
  while (rows.length > 2 && fitting() < CELL_MIN) {
    rows.splice(
      rows.findLastIndex(({ ranges }, at) => at > 0 && !ranges.some(({ cell }) => isEventful(cell))),
      1,
    );
  }
  const line = Math.max(CELL_MIN, Math.min(CELL_MAX, fitting()));
  const tops = Array.from({ length: rows.length + 1 }, (_, at) => linesIn(at) * line + at * (MARGINS + GAP));
  return { rows, tops, line };
}

function gridOf(
  rows: readonly MessageRow[],
  marked: readonly number[],
  hasTrails: boolean,
  width: number,
  height: number,
): Grid {
  const left = width < 500 ? 82 : 104;
  const ranges = rows.flatMap((row) => row.ranges);
  const last = Math.max(10, ...ranges.map(({ to }) => to));
  const labels = [`${last}…${last}`, ...new Set(ranges.map(({ cell }) => cell.label?.slice(0, 12) ?? ''))];
  const pitch = Math.max(height, ...labels.map((label) => textWidth(label, SMALL, true) + 8)) + 6;
  const [focus = 0] = marked;
  const crossings = hasTrails ? (slotAt(rows[0]!, { from: focus, to: focus })?.cell.trail?.length ?? 0) : 0;
  // The frame around the marked message holds its words too.
  const words = rows
    .flatMap((row) => slotAt(row, { from: focus, to: focus }) ?? [])
    .map((slot) => wordOf(slot, []).text);
  const framed = Math.max(crossings * NAMED_CROSSING, ...words.map((word) => textWidth(word, SMALL, true) + 8));
  const extra = Math.max(0, Math.min(framed, 0.55 * (width - left)) - pitch);
  let end = left;
  const columns = chooseColumns(rows, marked, Math.floor((width - left - extra - GAP) / pitch)).map((span) => {
    const own = pitch + (span.from === focus ? extra : 0);
    end += own;
    return { ...span, x: end - own / 2, width: own };
  });
  const hasSeveralOrigins = rows.some(({ origin }) => origin !== rows[0]!.origin);
  const frame = columns.find(({ from, to }) => from === focus && to === from);
  return { columns, frame, hasSeveralOrigins, left, width, cell: { width: pitch - 6, height } };
}
