import type { ReactNode } from 'react';
import { spreadOf, unsteadyRuns } from '../../../workers/analysis/sweep/report/points.ts';
import { useText } from '../../base/i18n/text.ts';
import { NumberTable } from '../../panels/charts/NumberTable.tsx';
import type { ChartProps } from './Curves.tsx';
import { figure } from './names.ts';

/** A row for each curve. Each cell chooses its point. */
export function ResultTable({ chart: { axes, points, metric, titles }, chosen, choose }: ChartProps): ReactNode {
  const text = useText();
  const labels = axes[0]!.values.map(({ label }) => label);
  const curves = axes[1]?.values.map(({ label }) => label) ?? [titles.y];
  const cell = (index: number): ReactNode => {
    const point = points[index]!;
    return (
      <button
        type="button"
        aria-pressed={index === chosen}
        disabled={point.runs.length === 0}
        onClick={() => choose(index)}
      >
        {figure(spreadOf(point, metric)?.median)}
        {unsteadyRuns(point) > 0 ? <abbr title={text('experiment.run.unsteady')}>*</abbr> : null}
      </button>
    );
  };
  const rows = curves.map((name, row) => ({ name, cells: labels.map((_, at) => cell(row * labels.length + at)) }));
  const caption = (
    <>
      <b>{titles.y}</b> <span className="muted">{text('experiment.table')}</span>
    </>
  );
  return (
    <div className="experimenttable">
      <NumberTable className="" caption={caption} columns={[titles.x, ...labels]} rows={rows} />
    </div>
  );
}
