/** The number of running instances of each part over time. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import { SECOND } from '../../../../core/model/time.ts';
import { emptyTable, tableGet, tableKeys, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { lastValue, withPoint, type Curve } from '../../../shared/charts/curves.ts';
import { lineOf } from './charts.ts';
import { workingInstances } from './parts.ts';

/** `second` is that of the latest count. Each part has a list of its own, since one list takes only eight curves. */
type Counts = { readonly second: number; readonly parts: Table<readonly Curve[]> };

/** Counts at each fault, and once a second for the instances that become ready. */
function count(counts: Counts, { time, input }: TapeEvent, worldView: WorldView): Counts {
  const second = Math.floor(time / SECOND);
  if (input.kind === 'timer' && second === counts.second) return counts;
  const unpaused = worldView.nodes.filter((node) => !worldView.isPaused(node));
  const running = workingInstances(worldView, unpaused).map(({ part }) => part);
  let { parts } = counts;
  for (const name of new Set([...tableKeys(parts), ...running])) {
    const curves = tableGet(parts, name) ?? [];
    const now = running.filter((part) => part === name).length;
    if (now !== lastValue(curves, name)) parts = tableSet(parts, name, withPoint(curves, name, [time, now]));
  }
  return { second, parts };
}

export const instanceChart: ChartFold<Counts> = {
  name: 'service.instances',
  on: ['service.load', 'start', 'intervention', 'resume', 'exit'],
  initial: { second: 0, parts: emptyTable() },
  step: count,
  read({ parts }, time) {
    const lines = tableValues(parts)
      .flat()
      .map(({ name, points }) => ({
        ...lineOf(name),
        // Instances that start or crash together make one step.
        points: points.filter(([at], index) => at !== points[index + 1]?.[0]),
        until: time,
      }));
    if (lines.length === 0) return {};
    return {
      charts: [{ kind: 'lines', id: 'instances', title: { key: 'service.chart.instances' }, unit: 'count', lines }],
    };
  },
};
