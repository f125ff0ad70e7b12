/** The result of a sweep or of one shard: merging shards, and printing a table and a chart. */
import { KEEPS_UP } from '../../../analysis/sweep/report/limit/verdict.ts';
import { explainLimit } from '../../../analysis/sweep/report/prediction-text.ts';
import * as v from 'valibot';
import { RUNS_MAX, VALUES_MAX } from '../../../analysis/sweep/plan.ts';
import { printPalette, sweepChart } from '../../../analysis/sweep/report/chart.ts';
import {
  listAtLimit,
  pointsOf,
  rounded,
  spreadOf,
  summaryOfPoint,
  unsteadyRuns,
  valuesMeeting,
  type Point,
} from '../../../analysis/sweep/report/points.ts';
import type { BandEdge, Limit, SweepAxis, SweepRun } from '../../../core/contract/sweep.ts';
import { EXPECTATIONS_MAX } from '../../../core/model/expectation.ts';
import { writeDuration } from '../../../core/model/time.ts';
import { expectationSchema } from '../../../io/scenarios/scenario-schema.ts';
import { tidy } from '../../../io/scenarios/setting-units.ts';
import { amount, json, list, name, object, probability, time, whole } from '../../../io/text/validate.ts';
import { table, linesText, type Terminal } from '../../system/terminal.ts';
import { checkFields, mergedShards, readShard, shardFields } from '../shared/shards.ts';
import { verdictLine } from '../shared/verdict-lines.ts';
import { predictionLines } from '../shared/prediction.ts';

const axis = object({
  name,
  values: v.pipe(
    list(object({ value: json, label: v.string(), set: v.exactOptional(object({})) }), VALUES_MAX),
    v.nonEmpty(),
  ),
});

const pooled = object({
  text: expectationSchema,
  value: v.nullable(v.number()),
  met: v.boolean(),
  sample: object({ count: whole, needed: whole, seeds: whole }),
  incomplete: v.exactOptional(v.string()),
});

const run = object({
  point: whole,
  seed: whole,
  metrics: v.record(name, v.nullable(v.number())),
  steady: v.nullable(v.boolean()),
  missed: v.exactOptional(list(expectationSchema, EXPECTATIONS_MAX)),
  pooled: v.exactOptional(list(pooled, EXPECTATIONS_MAX)),
  gaps: checkFields.gaps,
  bottleneck: v.exactOptional(v.string()),
  cause: v.exactOptional(object({ en: v.string(), zh: v.string() })),
  violation: v.nullable(name),
  halted: v.nullable(name),
});

const schema = object({
  /** The version of this document. */
  sweep: v.literal(1),
  ...shardFields,
  gaps: checkFields.gaps,
  axes: v.pipe(list(axis, 2), v.nonEmpty()),
  metrics: v.pipe(list(name, 1000), v.nonEmpty()),
  expect: v.exactOptional(list(expectationSchema, EXPECTATIONS_MAX)),
  until: v.nullable(time),
  warmUp: v.union([object({ share: probability }), object({ time })]),
  seconds: amount,
  warnings: list(object({ code: name, text: v.string() }), 10_000),
  runs: list(run, RUNS_MAX),
  /** Derived from `runs`. */
  points: v.exactOptional(json),
  expectations: v.exactOptional(json),
});

type Immutable<Value> = {
  readonly [Key in keyof Value]: Value[Key] extends (infer Item)[] ? readonly Item[] : Value[Key];
};
type Document = Immutable<v.InferOutput<typeof schema>>;
export type SweepResult = Omit<Document, 'points' | 'expectations' | 'axes' | 'runs' | 'expect'> & {
  readonly axes: readonly SweepAxis[];
  readonly runs: readonly SweepRun[];
  readonly expect?: readonly string[];
  readonly limit?: Limit;
};

/** @throws CommandError where a file is no result, or the results are not shards of one sweep */
export function mergedFiles(files: readonly string[], terminal: Terminal): SweepResult {
  const results = files.map((file) => [file, readShard(file, schema, 'the result of a sweep')] as const);
  const common = mergedShards(results, terminal, 'sweeps', [
    ['of', 'the scenario with its settings'],
    ['axes', 'what is varied'],
    ['metrics', 'the list of metrics'],
    ['expect', 'the list of expectations'],
    ['seeds', 'the range of seeds'],
    ['until', 'the length of a run'],
    ['warmUp', 'the warm-up'],
  ]);
  const all = results.map(([, result]) => result);
  return {
    ...all[0]!,
    ...common,
    seconds: Math.max(...all.map(({ seconds }) => seconds)),
    runs: all.flatMap(({ runs }) => runs),
  };
}

/** What the runs on which the verdict rests have left unchecked. */
export function listGaps({ axes, runs, limit }: SweepResult): string[] {
  const deciding = limit ? listAtLimit(pointsOf(axes, runs), limit).flatMap((point) => point.runs) : runs;
  return [...new Set(deciding.flatMap(({ gaps = [] }) => gaps))];
}

/** For each expectation and curve, the values at which all seeds meet it, and the last of them. */
function expectationsOf({ axes, runs, expect = [], gaps = [], limit }: SweepResult) {
  // A gap of the scenario concerns every value.
  const checked = gaps.length > 0 && !limit ? [] : runs;
  return expect.flatMap((text) =>
    valuesMeeting(axes, pointsOf(axes, checked), text).map((metAt, curve) => ({
      text,
      ...(axes[1] && { curve: axes[1].values[curve]!.label }),
      met: metAt.length === axes[0]!.values.length,
      metAt,
      lastMet: metAt.at(-1) ?? null,
    })),
  );
}

const rateText = (perS: number | null): string => (perS === null ? '' : ` (${rounded(perS)} done a second)`);

function describeEdge(title: string, { name: setting, label, throughputPerS, beyond, set }: BandEdge): string {
  const sizes = Object.entries(set).map(([pool, size]) => `${pool}=${JSON.stringify(size)}`);
  const limit =
    label === null
      ? 'no value meets it'
      : `${beyond ? 'about' : 'as far as was tried,'} ${setting}=${label}${rateText(throughputPerS)}`;
  return `${title}: ${limit}${beyond?.bottleneck ? `; ${beyond.bottleneck} gives way first` : ''}. [${sizes.join(' ')}]`;
}

/** The answer of a limit search, printed before its table. */
function limitAnswer(limit: Limit): string {
  const { requestsPerS, beyond } = limit;
  const sentences = [
    ...(requestsPerS === undefined ? [] : [`It handles about ${requestsPerS} requests a second.`]),
    ...(beyond?.bottleneck && !beyond.cause ? [`The limit is ${beyond.bottleneck}.`] : []),
    ...explainLimit(limit, 'en'),
  ];
  return sentences.length === 0 ? '' : `${table([sentences.join(' ')], [])}\n`;
}

function limitLines(limit: Limit, expect: readonly string[]): readonly string[] {
  const { name: setting, isHighest, label, throughputPerS, beyond, band, prediction } = limit;
  if (prediction?.limit === null && !beyond) return predictionLines(prediction);
  const which = `the ${isHighest ? 'highest' : 'lowest'} ${beyond ? 'value' : 'that was tried'}`;
  const missed = beyond?.missed.includes(KEEPS_UP)
    ? 'it falls behind, or has less than 10% to spare'
    : beyond?.missed.join(', ');
  return [
    `Expected ${limit.interval ? 'over all runs' : 'in every seed'}: ${expect.join(', ')}.`,
    label === null
      ? `No value of ${setting} that was tried meets that.`
      : `Limit: ${setting}=${label}, ${which} that meets that${rateText(throughputPerS)}.`,
    ...(limit.helpsUpTo ? [`More than ${setting}=${limit.helpsUpTo} did not help, so the search ended.`] : []),
    ...(beyond ? [`Missed at ${setting}=${beyond.label}: ${missed}.`] : []),
    ...predictionLines(prediction),
    ...(band
      ? [
          'This rests on assumed numbers of workers, for which the recording shows no upper limit. Give the real ones with --set.',
          describeEdge('With the fewest that it allows', band.fewest),
          describeEdge('With twice the assumed', band.twice),
        ]
      : []),
  ];
}

/** The verdicts that rest on more seeds than the table shows: the misses, or else those at the limit or the only point. */
function pooledLines({ axes, runs, limit }: SweepResult): readonly string[] {
  const all = pointsOf(axes, runs);
  const points = limit ? listAtLimit(all, limit) : all;
  return points.flatMap(({ labels, runs: own }) =>
    own
      .flatMap(({ pooled: verdicts = [] }) => verdicts)
      .filter(({ met }) => !met || points.length === 1)
      .map((each) => `${all.length > 1 ? `At ${labels.join(', ')}: ` : ''}${verdictLine(each, 'requests', [])}`),
  );
}

function expectationLines(result: SweepResult): readonly string[] {
  if (result.limit) return [...limitLines(result.limit, result.expect ?? []), ...pooledLines(result)];
  const [{ name: along, values }, across] = [result.axes[0]!, result.axes[1]];
  // An interruption may have come before a curve's first run.
  const begun = new Set(
    pointsOf(result.axes, result.runs).flatMap(({ labels, runs }) => (runs.length > 0 ? [labels[1]] : [])),
  );
  const isIncomplete = (result.gaps?.length ?? 0) + listGaps(result).length > 0;
  const lines = expectationsOf(result).map(({ text, curve, met, metAt, lastMet }) => {
    const isBeginning = metAt.every((label, at) => label === values[at]!.label);
    const some = isBeginning ? `met up to ${along}=${lastMet}` : `met at ${along}=${metAt.join(', ')}`;
    const everywhere = values.length > 1 ? ' at every value' : '';
    const where = met ? `met${everywhere}` : lastMet !== null ? some : isIncomplete ? 'not met' : `missed${everywhere}`;
    return `${text}${across ? ` with ${across.name}=${curve}` : ''}: ${begun.has(curve) ? where : 'not run'}`;
  });
  return [...lines, ...pooledLines(result)];
}

/** The output of `--json`. */
export function documentOf(result: SweepResult): object {
  const points = pointsOf(result.axes, result.runs).filter(({ runs }) => !result.limit || runs.length > 0);
  return {
    ...result,
    points: points.map((point) => summaryOfPoint(point, result.metrics)),
    ...(result.expect && !result.limit?.band && { expectations: expectationsOf(result) }),
    runs: points.flatMap(({ runs }) => runs),
  };
}

function remarksOn(point: Point): string {
  const { runs } = point;
  const counts: readonly (readonly [string, number])[] = [
    ['no steady state', unsteadyRuns(point)],
    ['violation', runs.filter(({ violation }) => violation !== null).length],
    ['expectation missed', runs.filter(({ missed = [] }) => missed.length > 0).length],
    ['not fully checked', runs.filter(({ gaps, missed }) => gaps && missed).length],
    ['halted', runs.filter(({ halted }) => halted !== null).length],
  ];
  return counts.flatMap(([what, count]) => (count > 0 ? [`${what} in ${count} of ${runs.length}`] : [])).join('; ');
}

export function resultTable(result: SweepResult): string {
  if (result.limit?.restsOnDefaults) return linesText(explainLimit(result.limit, 'en'));
  const { scenario, axes, runs, metrics, seeds, warmUp } = result;
  const cell = (point: Point, metric: string): string => {
    const spread = spreadOf(point, metric);
    if (!spread) return '–';
    const [median, min, max] = [spread.median, spread.min, spread.max].map(rounded);
    return min === max ? `${median}` : `${median} (${min}–${max})`;
  };
  const points = pointsOf(axes, runs).filter((point) => !result.limit || point.runs.length > 0);
  const rows = points.map((point) => [
    ...point.labels,
    ...metrics.map((metric) => cell(point, metric)),
    point.runs.length,
    remarksOn(point),
  ]);
  const leftOut = 'time' in warmUp ? writeDuration(warmUp.time) : `${tidy(100 * warmUp.share)}%`;
  const range =
    seeds.first === seeds.last ? `seed ${seeds.first}` : `median (min–max) of seeds ${seeds.first}..${seeds.last}`;
  const caption = table([`${scenario}: ${range}, warm-up ${leftOut}`], []);
  return (
    (result.limit ? limitAnswer(result.limit) : '') +
    caption +
    table([...axes.map((varied) => varied.name), ...metrics, 'runs', ''], rows) +
    linesText(expectationLines(result))
  );
}

/** The curves of the first metric. */
export function resultChart({ axes, runs, metrics, expect }: SweepResult): string {
  const metric = metrics[0]!;
  const titles = {
    x: axes[0]!.name,
    y: axes[1] ? `${metric} by ${axes[1].name}` : metric,
    key: 'median of the seeds, in a band from min to max; hollow: no steady state',
  };
  const points = pointsOf(axes, runs);
  return sweepChart({ axes, points, metric, expect, titles, width: 880, height: 500, log: null, palette: printPalette })
    .svg;
}
