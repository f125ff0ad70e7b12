import type { ReactNode } from 'react';
import { spreadOf, unsteadyRuns } from '../../../workers/analysis/sweep/report/points.ts';
import { useText } from '../../base/i18n/text.ts';
import type { ChartProps } from './Curves.tsx';
import { figure } from './names.ts';

/** A row for each curve. Each cell chooses its point. */
export function ResultTable({ chart: { axes, points, metric, titles }, chosen, choose }: ChartProps): ReactNode {
  const text = useText();
  const columns = axes[0]!.values;
  const rows = axes[1]?.values.map(({ label }) => label) ?? [titles.y];
  const cell = (index: number): ReactNode => {
    const point = points[index]!;
    return (
      <td key={index}>
        <button
          type="button"
          aria-pressed={index === chosen}
          disabled={point.runs.length === 0}
          onClick={() => choose(index)}
        >
          {figure(spreadOf(point, metric)?.median)}
          {unsteadyRuns(point) > 0 ? <abbr title={text('experiment.run.unsteady')}>*</abbr> : null}
        </button>
      </td>
    );
  };
  return (
    <div className="experimenttable">
      <table>
        <caption>
          <b>{titles.y}</b> <span className="muted">{text('experiment.table')}</span>
        </caption>
        <thead>
          <tr>
            <th scope="col">{titles.x}</th>
            {columns.map(({ label }) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((name, row) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {columns.map((_, column) => cell(row * columns.length + column))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
