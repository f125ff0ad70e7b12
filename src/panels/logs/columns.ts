import type { LogCell, LogRow } from '../../../workers/core/model/presentation/chart.ts';
import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import { textWidth } from '../../stage/layout/geometry.ts';

/** The greatest width that an entry asks for (px), and the number of columns of a log that is still short. */
const [WIDTH_MAX, COLUMNS_MIN] = [100, 4];

/** A log whose entries show their terms, as in the figures of the Raft paper. */
export function withTerms(row: LogRow): LogRow {
  const asTerm = (entry: LogCell): LogCell => ({ ...entry, text: String(entry.term) });
  return { ...row, entries: row.entries.map(asTerm), deleted: [] };
}

export function countColumns(rows: readonly LogRow[], width: number): number {
  const widest = Math.max(8, ...rows.flatMap(({ entries }) => entries.map(({ text }) => textWidth(text, 12, true))));
  const needed = Math.max(COLUMNS_MIN, ...rows.map(({ lastIndex }) => lastIndex));
  return Math.max(2, Math.min(needed, Math.floor(width / Math.min(WIDTH_MAX, widest + 16))));
}

/** The index of the marked entry, once a server has or had it. */
export function markedIndex(rows: readonly LogRow[], mark: StageView['mark']): number | undefined {
  if (typeof mark === 'number') return mark;
  return rows.flatMap(({ entries, deleted }) => [...entries, ...deleted]).find(({ text }) => text === mark)?.index;
}

/** The `count` indexes to show: the marked one, the end of each log from the longest on, and then those before the ends. */
export function shownIndexes(
  rows: readonly Pick<LogRow, 'lastIndex'>[],
  marked: number | undefined,
  count: number,
): number[] {
  const ends = rows.map(({ lastIndex }) => lastIndex).sort((a, b) => b - a);
  const last = Math.max(count, ...ends);
  const before = Array.from({ length: count }, (_, back) => [last, ...ends].map((end) => end - back));
  const wanted = new Set([marked ?? last, ...before.flat()].filter((index) => index >= 1 && index <= last));
  return [...wanted].slice(0, count).sort((a, b) => a - b);
}
