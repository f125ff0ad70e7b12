/** Utilisation and queue of each part over time, and which part is the bottleneck. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Chart, ChartFold, PartLoad } from '../../../../core/model/presentation/chart.ts';
import type { TextRef } from '../../../../core/model/presentation/view.ts';
import { SECOND } from '../../../../core/model/time.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { withPoint, type Curve } from '../../../shared/charts/curves.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { partLoads } from './parts.ts';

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
  return withPoint(withPoint(curves, 'busy', [(second - 1) * SECOND, busy / count]), 'waiting', [
    second * SECOND,
    waiting,
  ]);
}

function reported(parts: Table<Reports>, event: TapeEvent): Table<Reports> {
  const { part, percent, waiting } = notesOf(event, 'service.load')[0]!;
  const [name, second] = [String(part), Math.max(1, Math.floor(event.time / SECOND))];
  const before = tableGet(parts, name);
  const now =
    before?.second === second
      ? before
      : { name, second, count: 0, busy: 0, waiting: 0, curves: before ? curvesOf(before) : [] };
  return tableSet(parts, name, {
    ...now,
    count: now.count + 1,
    busy: now.busy + Number(percent) / 100,
    waiting: now.waiting + Number(waiting),
  });
}

/** From this utilisation on, queues grow fast. */
const BUSY = 0.7;

function said(key: string, { name, utilisationMax, waiting }: PartLoad): TextRef {
  return { key, args: { part: name, percent: Math.round(100 * utilisationMax), waiting } };
}

export const loadCharts: ChartFold<Table<Reports>> = {
  name: 'service.loads',
  on: ['service.load'],
  initial: emptyTable(),
  step: reported,
  read(reports, _time, worldView) {
    const parts = partLoads(worldView);
    const [busiest, ...others] = parts;
    if (!busiest) return { charts: [], warnings: [] };
    const isBusy = busiest.utilisationMax >= BUSY;
    const all = tableValues(reports).map((part) => ({ name: part.name, curves: curvesOf(part) }));
    const linesOf = (index: number) =>
      all.map(({ name, curves }) => ({
        name,
        title: { key: 'service.line.part', args: { part: name } },
        points: curves[index]!.points,
      }));
    const findings = [
      said(isBusy ? 'service.finding.bottleneck' : 'service.finding.busiest', busiest),
      ...others.slice(0, 4).map((part) => said('service.finding.part', part)),
    ];
    const charts: readonly Chart[] = [
      {
        kind: 'lines',
        id: 'utilisation',
        title: { key: 'service.chart.utilisation' },
        unit: 'part',
        lines: linesOf(0),
        findings,
      },
      { kind: 'lines', id: 'queues', title: { key: 'service.chart.queues' }, unit: 'count', lines: linesOf(1) },
    ];
    return {
      charts,
      parts,
      warnings: isBusy ? [said('service.warning.bottleneck', busiest)] : [],
    };
  },
};
