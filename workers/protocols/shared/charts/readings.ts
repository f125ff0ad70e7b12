/** The two most common results of a chart fold. */
import type { Chart, ChartReading } from '../../../core/model/presentation/chart.ts';

export const noCharts: ChartReading = { charts: [], warnings: [] };

/** A reading that consists of one chart of lines. */
export function lineChart(chart: Omit<Extract<Chart, { kind: 'lines' }>, 'kind'>): ChartReading {
  return { charts: [{ kind: 'lines', ...chart }], warnings: [] };
}
