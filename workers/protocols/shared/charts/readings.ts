/** Common results of chart folds. */
import type { Chart, ChartReading, ChartUnit, ChartLine, LogCell } from '../../../core/model/presentation/chart.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';

export const noCharts: ChartReading = { charts: [], warnings: [] };

/** A reading that consists of one chart of lines. A string as `title` is a text key. */
export function lineChart(
  id: string,
  title: string | TextRef,
  unit: ChartUnit,
  lines: readonly ChartLine[],
  more: Pick<Extract<Chart, { kind: 'lines' }>, 'findings' | 'period' | 'marks'> = {},
): ChartReading {
  const text = typeof title === 'string' ? { key: title } : title;
  return { charts: [{ kind: 'lines', id, title: text, unit, lines, ...more }], warnings: [] };
}

/**
 * The cells of a log's deleted entries.
 * @param gone each entry as `TERM COMMAND`
 */
export function deletedCells(first: number, gone: readonly (string | null)[]): readonly LogCell[] {
  return gone.map(String).map((entry, at) => {
    const space = entry.indexOf(' ');
    return { index: first + at, term: Number(entry.slice(0, space)), text: entry.slice(space + 1) };
  });
}
