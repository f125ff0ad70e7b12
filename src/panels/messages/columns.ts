/** Chooses the messages that get a column of their own. Those between them share one. */
import {
  foldRanges,
  isEventful,
  type MessageRange,
  type MessageRow,
} from '../../../workers/core/model/presentation/messages.ts';

export type Span = Pick<MessageRange, 'from' | 'to'>;

const single = (number: number): Span => ({ from: number, to: number });

/** The first of each list, then the second of each, and so on. */
function inTurn(lists: readonly (readonly Span[])[], count: number): Span[] {
  return Array.from({ length: count }, (_, at) => lists.flatMap((list) => list[at] ?? [])).flat();
}

/** In the order of precedence: the marked messages, the first mishap of each row, its progress, other mishaps. */
export function chooseColumns(rows: readonly MessageRow[], marked: readonly number[], count: number): Span[] {
  const all = rows.flatMap(({ ranges }) => ranges);
  const last = Math.max(0, ...all.map(({ to }) => to));
  const eventful = rows.map(({ ranges }) => ranges.filter(({ cell }) => isEventful(cell)));
  const progress = rows.map(({ ranges }) => ranges.findLast(({ cell }) => cell.state === 'done')?.to ?? 0);
  const front = Math.max(1, Math.min(...progress));
  const wanted = [
    ...marked.map(single),
    ...inTurn(eventful, 1),
    ...progress.map((to) => ({ from: 1, to })),
    ...rows.flatMap(({ ranges }) => ranges.slice(-1).filter(({ cell }) => cell.state !== 'done')),
    ...inTurn(eventful, count),
    ...Array.from({ length: count }, (_, at) => [front - at, front + at + 1, last - at].map(single)).flat(),
  ];
  // The counts of a folded range cannot be shared out among columns.
  const folded = all.filter(
    ({ cell }) => cell.state === 'folded' && [cell.lost, cell.again, cell.dropped, cell.overtaken].some(Boolean),
  );
  const canStart = (at: number) => at >= 1 && at <= last && !folded.some(({ from, to }) => from < at && at <= to);
  let starts = [1];
  for (const { from, to } of wanted) {
    const more = [...new Set([...starts, ...[from, to + 1].filter(canStart)])];
    if (more.length <= count) starts = more;
  }
  return starts.sort((a, b) => a - b).map((from, at) => ({ from, to: (starts[at + 1] ?? last + 1) - 1 }));
}

/** What a row has in a column. `count` is the number of its messages there, if they have one state. */
export type Slot = MessageRange & { readonly count: number; readonly counts: MessageRange['cell'] };

export function slotAt({ ranges }: MessageRow, column: Span): Slot | null {
  const inside = ranges
    .filter(({ from, to }) => to >= column.from && from <= column.to)
    .map(({ from, to, cell }) => ({ from: Math.max(from, column.from), to: Math.min(to, column.to), cell }));
  if (inside.length === 0) return null;
  const { from, to, cell: counts } = foldRanges(inside);
  const shared = Object.entries(inside[0]!.cell).filter(([field, value]) =>
    inside.every(({ cell }) => cell[field as keyof typeof cell] === value),
  );
  const count = inside.reduce((sum, range) => sum + range.to - range.from + 1, 0);
  return { from, to, count, counts, cell: { state: 'folded', ...Object.fromEntries(shared) } };
}
