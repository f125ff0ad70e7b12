import type { Chart } from '../../../workers/core/model/presentation/chart.ts';
import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import { useMeasuresOf } from '../../run/state/measures.ts';
import type { Session } from '../../run/state/types.ts';

function hasOnlyZeros(chart: Chart | undefined): boolean {
  return !chart || (chart.kind === 'lines' && chart.lines.every(({ points }) => points.every(([, value]) => !value)));
}

/** Whether a view is a chart that has only zeros so far, in all of these runs. False without runs. */
export function useIsBlank(sessions: readonly Session[], view: StageView): boolean {
  const runs = useMeasuresOf(view.kind === 'chart' ? sessions : [], 'charts');
  return (
    runs.length > 0 && runs.every((run) => run && hasOnlyZeros(run.charts.find(({ id }) => id === (view.id ?? id))))
  );
}
