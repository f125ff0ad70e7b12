import { use, type ReactNode } from 'react';
import { countMessages, type MessageRow } from '../../../workers/core/model/presentation/messages.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { classes } from '../../stage/scene/classes.ts';
import { FittedText } from '../shared/FittedText.tsx';
import { slotAt, type Slot, type Span } from './columns.ts';
import { Cross } from './Trail.tsx';
import { placeWords, SMALL, totalsOf, wordOf, type Word } from './words.ts';

export type Column = Span & { readonly x: number; readonly width: number };

/** `left` is the width of the names, and `cell` the size of a message (px). */
export type Grid = {
  readonly columns: readonly Column[];
  /** The column of the marked message. */
  readonly frame: Column | undefined;
  readonly hasSeveralOrigins: boolean;
  readonly left: number;
  readonly width: number;
  readonly cell: { readonly width: number; readonly height: number };
};

/** Above the messages, and the height of a line of words (px). */
const [PAD, LINE] = [4, 14];
export const MARGINS = PAD + LINE + 2;

/** Duplicates stand in a second line, under their originals. */
export function linesOf({ ranges }: MessageRow): number {
  const { again, dropped } = countMessages(ranges);
  return again + dropped > 0 ? 2 : 1;
}

/** Places words left of, inside and right of the marked column's frame, so that its edges cross no word. */
function placeAroundFrame(words: readonly Word[], { frame, left, width }: Grid): Word[] {
  const starts = frame ? [left, frame.x - frame.width / 2, frame.x + frame.width / 2] : [left];
  return starts.flatMap((from, at) => {
    const to = starts[at + 1] ?? width;
    const own = words.filter(({ x, text }) => from < x && x < to && textWidth(text, SMALL, true) < to - from);
    return placeWords(own, from, to);
  });
}

/** A node or a group with its messages. */
export function Holder({ row, grid }: { readonly row: MessageRow; readonly grid: Grid }): ReactNode {
  const text = useText();
  const names = use(NamesContext);
  const { columns, left, width, cell } = grid;
  const height = linesOf(row) * cell.height + MARGINS;
  const slots = columns.map((column) => ({ x: column.x, slot: slotAt(row, column) }));
  const around = (at: number) => slots.slice(Math.max(0, at - 1), at + 2).map(({ slot }) => slot);
  const words = slots.map(({ x, slot }, at) => ({ x, text: '', isBad: false, ...(slot && wordOf(slot, around(at))) }));
  const isSender = row.role === 'sends' || row.role === 'writes';
  const does =
    grid.hasSeveralOrigins && !isSender
      ? text('messages.from', { name: names.node(row.origin) })
      : text(`messages.role.${row.role}`);
  const [role, totals] = [{ text: `${does} ${row.topic}`, isBad: false }, totalsOf(row)];
  const room = Math.floor((height - 2) / LINE) - 1;
  const lines = totals.length < room ? [role, ...totals] : totals.slice(0, room);
  const top = (height - lines.length * LINE) / 2;
  return (
    <>
      <rect className={classes('holder', { 'is-origin': isSender })} x={0.5} width={width - 1} height={height} rx={8} />
      <g className="holderwords">
        <FittedText className="holdername" x={8} y={top} room={left - 8} size={13} text={names.node(row.holder)} />
        {lines.map((line, at) => (
          <FittedText
            key={at}
            className={classes('', { 'is-bad': line.isBad })}
            x={8}
            y={top + (at + 1) * LINE}
            room={left - 8}
            size={SMALL}
            text={line.text}
          />
        ))}
      </g>
      {slots.map(({ x, slot }) =>
        slot ? (
          <g key={x} transform={`translate(${x} ${PAD})`}>
            <Message slot={slot} {...cell} />
          </g>
        ) : null,
      )}
      {placeAroundFrame(words, grid).map((word) => (
        <text
          key={word.x}
          className={classes('halo', { 'is-bad': word.isBad })}
          x={word.x}
          y={height - LINE / 2 - 3}
          fontSize={SMALL}
        >
          {word.text}
        </text>
      ))}
    </>
  );
}

function Message({ slot, ...size }: Grid['cell'] & { readonly slot: Slot }): ReactNode {
  const { from, to, count, cell, counts } = slot;
  // Dots stand for a range in which some numbers were meant for others.
  const name = from === to ? String(from) : `${from}${count > to - from ? '–' : '…'}${to}`;
  const copies = counts.again! || counts.dropped!;
  const look = classes(`is-${cell.state}`, {
    'is-odd': Boolean(cell.overtaken ?? cell.remark ?? cell.failures),
    'is-bad': cell.state === 'folded' && Boolean(counts.lost),
  });
  return (
    <>
      <Box look={look} name={name} label={cell.label} {...size} />
      {counts.lost ? <Cross x={size.width / 2} y={0} arm={Math.min(4, size.height / 7)} /> : null}
      {copies > 0 ? (
        <g transform={`translate(0 ${size.height})`}>
          <Box
            look={counts.again ? 'is-duplicate' : 'is-dropped'}
            name={
              copies === count && (cell.again ?? cell.dropped)
                ? name
                : count === 1
                  ? `${name} ×${copies}`
                  : `+${copies}`
            }
            label={cell.againBy}
            {...size}
          />
        </g>
      ) : null}
    </>
  );
}

type BoxProps = Grid['cell'] & { readonly look: string; readonly name: string; readonly label: string | undefined };

function Box({ look, name, label, width, height }: BoxProps): ReactNode {
  const middle = height / 2 - 1;
  const hasLabel = label && height >= 28;
  return (
    <g className={`numbered ${look}`}>
      <rect x={-width / 2} width={width} height={height - 2} rx={5} />
      <FittedText y={middle - (hasLabel ? 6 : 0)} room={width - 8} size={Math.min(15, height / 2)} text={name} />
      {/removed|dropped/.test(look) ? <Cross x={width / 2 - 2} y={2} arm={3} /> : null}
      {hasLabel ? <FittedText className="owner" y={middle + 7} room={width + 4} size={SMALL} text={label} /> : null}
    </g>
  );
}
