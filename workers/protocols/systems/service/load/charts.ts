/** Utilisation and queue of each part over time. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import { stateless, type WorldView } from '../../../../core/model/invariant.ts';
import type { Chart, ChartFold, NodePanel } from '../../../../core/model/presentation/chart.ts';
import { SECOND } from '../../../../core/model/time.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { withPoint, type Curve } from '../../../shared/charts/curves.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { instanceLoads, listParts, workingInstances, type InstanceLoad } from './parts.ts';
import { fieldsPanel } from '../../../../core/model/presentation/panel.ts';

/** The reports of a part's instances in one second, and its curves before that second. */
type Reports = {
  readonly name: string;
  readonly second: number;
  readonly count: number;
  readonly busy: number;
  readonly waiting: number;
  readonly curves: readonly Curve[];
};

function curvesOf({ second, count, busy, waiting, curves }: Reports): readonly Curve[] {
  // A line holds its value until the next point, and utilisation is that of the second before.
  const withBusy = withPoint(curves, 'busy', [(second - 1) * SECOND, busy / Math.max(1, count)]);
  return withPoint(withBusy, 'waiting', [second * SECOND, waiting]);
}

/** The curves up to `second`. A part that was down since its last report counts as idle, with an empty queue. */
function curvesBefore(reports: Reports, second: number): readonly Curve[] {
  const curves = curvesOf(reports);
  const next = reports.second + 1;
  return second > next ? curvesOf({ ...reports, second: next, count: 0, busy: 0, waiting: 0, curves }) : curves;
}

function reported(parts: Table<Reports>, event: TapeEvent, worldView: WorldView): Table<Reports> {
  const { part, percent, seconds } = notesOf(event, 'service.load')[0]!;
  const [name, second] = [part, Math.max(1, Math.floor(event.time / SECOND))];
  const before = tableGet(parts, name);
  // The report after a pause is about all of the pause, in which no work was done.
  const busy = seconds > 1 ? 0 : percent / 100;
  if (before?.second === second) {
    return tableSet(parts, name, { ...before, count: before.count + 1, busy: before.busy + busy });
  }
  // A paused instance has a queue, but does not report.
  const instances = workingInstances(worldView).filter((state) => state.part === part);
  const waiting = instances.reduce((sum, state) => sum + state.waiting.size, 0);
  const curves = before ? curvesBefore(before, second) : [];
  return tableSet(parts, name, { name, second, count: 1, busy, waiting, curves });
}

/** Utilisation changes between an instance's events, so it is measured and is not among the instance's own panels. */
function loadPanel({ node, utilisation }: InstanceLoad): NodePanel {
  const fields = [{ name: 'service.field.utilisation', value: `${Math.round(100 * utilisation)}%` }];
  return { node, panel: fieldsPanel('load', 'service.panel.load', fields) };
}

export const lineOf = (name: string) => ({ name, title: { key: 'service.line.part', args: { part: name } } });

export const loadCharts: ChartFold<Table<Reports>> = {
  name: 'service.loads',
  on: ['service.load'],
  initial: emptyTable(),
  step: reported,
  read(reports, _time, worldView) {
    if (workingInstances(worldView).length === 0 && reports.size === 0) return {};
    const all = tableValues(reports).map((part) => ({ ...part, curves: curvesOf(part) }));
    const linesOf = (index: number, heldSeconds: number) =>
      all.map(({ name, second, curves }) => ({
        ...lineOf(name),
        points: curves[index]!.points,
        until: (second + heldSeconds) * SECOND,
      }));
    const busy = linesOf(0, 0);
    // A consumer's messages wait at the broker, so its own empty queue would deny its backlog.
    const consumers = listParts(worldView).flatMap(({ name, config }) => (config.consumes ? name : []));
    const queues = linesOf(1, 1).filter(({ name, points }) => !consumers.includes(name) || points.some(([, n]) => n));
    const charts: readonly Chart[] = [
      { kind: 'lines', id: 'utilisation', title: { key: 'service.chart.utilisation' }, unit: 'part', lines: busy },
      { kind: 'lines', id: 'queues', title: { key: 'service.chart.queues' }, unit: 'count', lines: queues },
    ];
    return { charts };
  },
};

export const loadPanels: ChartFold = {
  name: 'service.load-panels',
  part: 'overlay',
  ...stateless,
  read: (_value, time, worldView) => ({ panels: instanceLoads(worldView, time).map(loadPanel) }),
};
