import type { LogRow } from '../../../workers/core/model/presentation/chart.ts';
import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';

/** The index of the marked entry, once a server has or had it. */
export function markedIndex(rows: readonly LogRow[], mark: StageView['mark']): number | undefined {
  if (typeof mark === 'number') return mark;
  return rows.flatMap(({ entries, deleted }) => [...entries, ...deleted]).find(({ text }) => text === mark)?.index;
}

/** The `count` indexes to show: the newest, after the marked one if that is older. */
export function shownIndexes(rows: readonly LogRow[], marked: number | undefined, count: number): number[] {
  const first = Math.max(1, ...rows.map(({ lastIndex }) => lastIndex - count + 1));
  return Array.from({ length: count }, (_, at) => (at === 0 ? Math.min(first, marked ?? first) : first + at));
}
