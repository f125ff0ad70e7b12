/** The runs of a sweep, gathered into points. The command line and the page share this folder. */
import type { Limit, SweepAxis, SweepRun } from '../../../core/contract/sweep.ts';
import type { HeadlineFigures } from '../../../core/model/headline.ts';
import { csvOf } from '../../../core/util/csv.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';

export const headlineMetrics: readonly (keyof HeadlineFigures)[] = [
  'delayP99Ms',
  'delayP50Ms',
  'delayMeanMs',
  'throughputPerS',
  'reliability',
  'delayP95Ms',
];

/** A metric over the seeds. */
export type Spread = { readonly mean: number; readonly median: number; readonly min: number; readonly max: number };

/** One combination of values. `labels` has one for each varied setting. */
export type Point = {
  readonly settings: JsonObject;
  readonly labels: readonly string[];
  readonly runs: readonly SweepRun[];
};

/** All combinations of values, those of the first setting fastest, each with those of its runs that are done. */
export function pointsOf([along, across]: readonly SweepAxis[], runs: readonly SweepRun[] = []): readonly Point[] {
  const points = (across?.values ?? [null]).flatMap((second) =>
    along!.values.map(({ value, label, set }) => ({
      settings: {
        ...(set ?? { [along!.name]: value }),
        ...(second && (second.set ?? { [across!.name]: second.value })),
      },
      labels: second ? [label, second.label] : [label],
      runs: new Array<SweepRun>(),
    })),
  );
  for (const run of runs.toSorted((a, b) => a.seed - b.seed)) points[run.point]?.runs.push(run);
  return points;
}

/** The runs in the order in which they are made: seed after seed, so that whole curves appear early. */
export function runAt(index: number, points: number, firstSeed: number): Pick<SweepRun, 'point' | 'seed'> {
  return { point: index % points, seed: firstSeed + Math.floor(index / points) };
}

/** @returns null where no run has a value */
export function spreadOf({ runs }: Point, metric: string): Spread | null {
  const values = runs.flatMap(({ metrics }) => metrics[metric] ?? []).sort((a, b) => a - b);
  if (values.length === 0) return null;
  const middle = (values.length - 1) / 2;
  return {
    mean: values.reduce((sum, value) => sum + value, 0) / values.length,
    median: (values[Math.floor(middle)]! + values[Math.ceil(middle)]!) / 2,
    min: values[0]!,
    max: values.at(-1)!,
  };
}

/** A search overloads the system on purpose, so only the point of its limit has to be trustworthy. */
export function listAtLimit(points: readonly Point[], limit: Limit | undefined): readonly Point[] {
  return points.filter(({ settings }) => limit && settings[limit.name] === limit.value).slice(0, 1);
}

/** How many runs of a point reached no steady state. */
export function unsteadyRuns({ runs }: Point): number {
  return runs.filter(({ steady }) => steady === false).length;
}

/** Whether a run of the point had too few messages or requests for a reliable result. */
export function hasFewSamples({ runs }: Point): boolean {
  return runs.some(({ steady, halted }) => steady === null && halted === null);
}

/** Whether several seeds were run and all agree, at every point. */
export function isDeterministic(points: readonly Point[], metrics: readonly string[]): boolean {
  const spreads = points.flatMap((point) => metrics.flatMap((metric) => spreadOf(point, metric) ?? []));
  const agree = spreads.length > 0 && spreads.every(({ min, max }) => rounded(min) === rounded(max));
  return agree && points.every(({ runs }) => runs.length > 1);
}

/** The labels of the first setting at which every run meets an expectation, for each curve. */
export function valuesMeeting(axes: readonly SweepAxis[], points: readonly Point[], text: string): string[][] {
  const { length } = axes[0]!.values;
  const meets = ({ runs }: Point): boolean =>
    runs.length > 0 && runs.every(({ missed, gaps }) => missed?.includes(text) === false && !gaps);
  return Array.from({ length: points.length / length }, (_, curve) =>
    points
      .slice(curve * length, (curve + 1) * length)
      .filter(meets)
      .map(({ labels }) => labels[0]!),
  );
}

/** Rounds to four significant digits, but keeps the whole integer part. */
export function rounded(value: number): number {
  return Math.abs(value) >= 1000 ? Math.round(value) : Number(value.toPrecision(4));
}

/** One row per run. Numbers have no unit, as in JSON: durations in nanoseconds, 50% as 0.5. */
export function sweepCsv(axes: readonly SweepAxis[], runs: readonly SweepRun[], metrics: readonly string[]): string {
  const cell = (value: Json | undefined, label: string): string | number => (typeof value === 'number' ? value : label);
  const rows = pointsOf(axes, runs).flatMap((point) =>
    point.runs.map((run) => [
      ...axes.map(({ name }, index) => cell(point.settings[name], point.labels[index]!)),
      run.seed,
      ...metrics.map((metric) => run.metrics[metric] ?? ''),
      String(run.steady ?? ''),
      run.violation ?? run.halted ?? '',
    ]),
  );
  return csvOf([[...axes.map(({ name }) => name), 'seed', ...metrics, 'steady', 'problem'], ...rows]);
}

/** A point in the JSON output. */
export function summaryOfPoint(point: Point, metrics: readonly string[]) {
  return {
    settings: point.settings,
    metrics: Object.fromEntries(metrics.map((metric) => [metric, spreadOf(point, metric)])),
    runs: point.runs.length,
    unsteady: unsteadyRuns(point),
  };
}
