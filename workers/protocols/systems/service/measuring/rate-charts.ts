/** Second by second: how the users' requests end, how long they take, and how many calls each part gets. */
import { isNote } from '../../../../core/model/note.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { ChartFold, ChartLine, ChartUnit } from '../../../../core/model/presentation/chart.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { emptyTable, tableGet, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { withPoint, type Curve } from '../../../shared/charts/curves.ts';
import { durationInNote } from '../../../shared/folds/notes.ts';

type Measure = 'done' | 'failed' | 'delay' | 'calls';

/** The samples of one second, and the curve before that second. */
type Series = {
  readonly measure: Measure;
  readonly part: string;
  readonly second: number;
  readonly count: number;
  readonly sum: Nanoseconds;
  readonly curves: readonly Curve[];
  readonly gaps: NonNullable<ChartLine['gaps']>;
};

const GAPS_MAX = 64;

/** The curve up to a later second. A rate is 0 in seconds without samples; a delay has no value there. */
function curvesUntil({ measure, second, count, sum, curves }: Series, later: number): readonly Curve[] {
  if (later <= second) return curves;
  if (measure === 'delay') return withPoint(curves, '', [second * SECOND, Math.round(sum / count)]);
  const counted = withPoint(curves, '', [second * SECOND, count]);
  return later > second + 1 ? withPoint(counted, '', [(second + 1) * SECOND, 0]) : counted;
}

/** The latest periods in which a delay has no value, up to a later second. */
function gapsUntil({ measure, second, gaps }: Series, later: number): Series['gaps'] {
  if (measure !== 'delay' || later <= second + 1) return gaps;
  return [...gaps, [(second + 1) * SECOND, later * SECOND] as const].slice(-GAPS_MAX);
}

function sampled(all: Table<Series>, measure: Measure, part: string, time: Nanoseconds, value = 0): Table<Series> {
  const [key, second] = [`${measure} ${part}`, Math.floor(time / SECOND)];
  const before = tableGet(all, key);
  const { count, sum } = before?.second === second ? before : { count: 0, sum: 0 };
  const curves = before ? curvesUntil(before, second) : [];
  const gaps = before ? gapsUntil(before, second) : [];
  return tableSet(all, key, { measure, part, second, count: count + 1, sum: sum + value, curves, gaps });
}

function followed(before: Table<Series>, { effects, time }: TapeEvent): Table<Series> {
  let all = before;
  for (const effect of effects) {
    if (!isNote(effect)) continue;
    if (effect.key === 'service.call') all = sampled(all, 'calls', effect.args.part, time);
    else if (effect.key === 'service.fail') all = sampled(all, 'failed', '', time);
    else if (effect.key === 'service.done') {
      all = sampled(sampled(all, 'done', '', time), 'delay', effect.args.part, time, durationInNote(effect.args.took));
    }
  }
  return all;
}

const titles = {
  done: 'service.line.done',
  failed: 'service.line.failed',
  delay: 'service.line.part',
  calls: 'service.line.part',
};

function lineOf(series: Series, time: Nanoseconds): ChartLine {
  const { measure, part, gaps, count } = series;
  const second = Math.floor(time / SECOND);
  const points = curvesUntil(series, second)[0]?.points ?? [];
  // The running second is drawn once it has more calls than the one before, or a burst would show only when it is over.
  const hasRisen = measure === 'calls' && series.second === second && count > (points.at(-1)?.[1] ?? Infinity);
  const counted = Math.min(second, measure === 'delay' ? series.second + 1 : second) * SECOND;
  return {
    name: part || measure,
    title: { key: titles[measure], args: { part } },
    points: hasRisen ? [...points, [second * SECOND, count]] : points,
    gaps,
    until: hasRisen ? time : counted,
  };
}

export const rateCharts: ChartFold<Table<Series>> = {
  on: ['service.call', 'service.done', 'service.fail'],
  initial: emptyTable(),
  step: followed,
  read(all, time) {
    if (all.size === 0) return {};
    const chartOf = (id: string, key: string, unit: ChartUnit, ...measures: readonly Measure[]) => {
      const shown = tableValues(all).filter(({ measure }) => measures.includes(measure));
      const lines = shown.map((series) => lineOf(series, time));
      return { kind: 'lines', id, title: { key }, unit, lines } as const;
    };
    const outcomes = chartOf('outcomes', 'service.chart.outcomes', 'rate', 'done', 'failed');
    const delays = chartOf('delays', 'service.chart.delays', 'time', 'delay');
    return { charts: [outcomes, delays, chartOf('calls', 'service.chart.calls', 'rate', 'calls')] };
  },
};
