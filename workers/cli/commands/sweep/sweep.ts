import { splitIntoClusters } from '../../../core/kernel/clusters.ts';
import { LimitSearch, type MeasureSeeds } from '../../../analysis/sweep/report/limit/search.ts';
import { labelValue } from '../../../analysis/sweep/report/limit/setting.ts';
import { missedIn, usualExpectations } from '../../../analysis/sweep/report/limit/verdict.ts';
import { findLimited, readAxes, readUntil, readWarmUp, seedsAlone } from '../../../analysis/sweep/plan.ts';
import {
  hasFewSamples,
  headlineMetrics,
  isDeterministic,
  listAtLimit,
  pointsOf,
  runAt,
  sweepCsv,
  unsteadyRuns,
} from '../../../analysis/sweep/report/points.ts';
import type { SweepRun, Varied } from '../../../core/contract/sweep.ts';
import { protocolsOf } from '../../../core/kernel/protocols.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import { withExpectations } from '../../../io/scenarios/expectations.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { warningsOf, type Warning } from '../../../io/scenarios/warnings.ts';
import type { WrittenWarning } from '../../../io/scenarios/written-warning.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { InputError, shown } from '../../../io/text/input-error.ts';
import { inputsOf } from '../../system/input.ts';
import { checkOutputs, emptyFileText, writeFile } from '../../system/output.ts';
import { CommandError, jsonText, unknownNameError, type Terminal } from '../../system/terminal.ts';
import { loadScenario, settingsOf } from '../shared/prepare.ts';
import {
  checkScenarioOrMerge,
  describeShard,
  inBatches,
  measureSeeds,
  searchStatus,
  seedsOf,
  shardOf,
  share,
  withWorkerPool,
  type SearchOptions,
} from '../shared/shards.ts';
import { documentOf, listGaps, mergedFiles, resultChart, resultTable, type SweepResult } from './sweep-result.ts';
import { checkHeap, warn } from '../shared/warnings.ts';
import type { WorkerPool } from '../shared/worker-pool.ts';
import { describeCheck } from '../shared/gaps.ts';
import { listScenarioGaps, sentencesOf } from '../../../analysis/expectations/gaps.ts';
import type { Context } from '../shared/context.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';

export type SweepOptions = SearchOptions & {
  readonly vary?: readonly string[];
  readonly limit?: string | true;
  readonly metric?: readonly string[];
  readonly seeds?: string;
  readonly until?: string;
  readonly warmUp: string;
  readonly csv?: string;
  readonly svg?: string;
  readonly json?: true;
};

const DEFAULT_SEEDS = '1..5';

export const describeTrying = (what: string, estimate?: number): string =>
  `${estimate === undefined ? '' : `roughly ${estimate} requests a second; `}trying ${what}`;

/** A sweep has no pilot run, so its length shows only once runs have ended. */
export function describeProgress(done: number, total: number, elapsedMs: number): string {
  const minutes = done === 0 ? 0 : Math.round((elapsedMs * (total - done)) / done / 60_000);
  const remaining = minutes > 1 ? `, about ${minutes} min left; --shard divides them among machines` : '';
  return `${done} of ${total} runs${remaining}`;
}

function variedOf(texts: readonly string[]): readonly Varied[] {
  return texts.map((text) => {
    const [, name, values] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
    if (name !== undefined && values !== undefined) return { name, values };
    throw new CommandError('--vary is {text}; NAME=a,b,c or NAME=FROM..TO:STEP is expected', { text: shown(text) });
  });
}

export function metricsOf(asked: readonly string[] | undefined, loaded: readonly Runnable[]): readonly string[] {
  const expectations = (loaded[0]!.scenario.expect ?? []).map((text) => parseExpectation(text)!);
  const expected = expectations.filter(({ bound }) => typeof bound === 'number').map(({ name }) => name);
  if (!asked) return [...new Set([...expected, ...headlineMetrics])];
  const entries = new Set(
    loaded.flatMap(({ scenario, registry }) => splitIntoClusters(scenario, protocolsOf(scenario, registry))),
  );
  const own = [...entries].flatMap(({ metrics }) => metrics.map(({ name }) => name));
  const known = [...new Set([...headlineMetrics, ...expected, ...own])];
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown === undefined) return [...new Set(asked)];
  throw unknownNameError('--metric names {unknown}; there are: {known}', unknown, known);
}

function withMetrics(run: SweepRun, names: readonly string[]): SweepRun {
  return { ...run, metrics: Object.fromEntries(names.map((name) => [name, run.metrics[name] ?? null])) };
}

/** The scenario, and the options that a sweep and a search for a limit have in common. */
async function readOptions(name: string, options: SweepOptions, context: Context) {
  const loaded = await loadScenario(name, options, context);
  const ofOptions: Warning[] = [];
  const set = settingsOf(loaded, options.set ?? [], ofOptions);
  const seeds = seedsOf(options.seeds ?? DEFAULT_SEEDS);
  const until = options.until === undefined ? null : readUntil(options.until);
  const method = { until, warmUp: readWarmUp(options.warmUp) };
  const isExpected = options.expect !== undefined || Boolean(loaded.scenario.expect?.length);
  return { ...loaded, set, bugs: options.bug ?? [], seeds, method, ofOptions, isExpected };
}

type Given = Awaited<ReturnType<typeof readOptions>>;

/** Checks every point before the first run. */
function planPoints({ scenario, registry, set, bugs, seeds, method }: Given, options: SweepOptions) {
  const axes = options.vary
    ? readAxes(scenario, variedOf(options.vary), seeds.last - seeds.first + 1, registry)
    : seedsAlone(scenario, seeds.last - seeds.first + 1);
  const both = axes.find((axis) => Object.hasOwn(set, axis.name));
  if (both) throw new CommandError('{name} is given to both --set and --vary', { name: both.name });
  const points = pointsOf(axes).map(({ settings }) => {
    const point = applySettings(scenario, { set: { ...set, ...settings }, bugs }, registry);
    return { scenario: withExpectations(point, options.expect ?? [], registry), registry };
  });
  for (const point of points) checkHeap(point.scenario, registry, method.until ?? point.scenario.horizon);
  const settings = Object.entries(set).sort(([a], [b]) => (a < b ? -1 : 1));
  return { axes, points, work: { scenario, set: settings, bugs: bugs.toSorted() } };
}

async function swept(given: Given, options: SweepOptions, context: Context): Promise<SweepResult> {
  const { seeds, method, ofOptions } = given;
  const { axes, points, work } = planPoints(given, options);
  const metrics = metricsOf(options.metric, points);
  const shard = shardOf(options.shard);
  const ofPoints = points.flatMap(({ scenario, registry }) => warningsOf(scenario, registry));
  const distinct = new Map(ofPoints.map((each) => [JSON.stringify(each), each])).values();
  const warnings = warn([...ofOptions, ...distinct], context.terminal);
  const count = points.length * (seeds.last - seeds.first + 1);
  const mine = share({ first: 0, last: count - 1 }, shard).map((index) => runAt(index, points.length, seeds.first));
  const runs: SweepRun[] = [];
  const start = performance.now();
  const showProgress = (): void =>
    context.terminal.progress?.(describeProgress(runs.length, mine.length, performance.now() - start));
  showProgress();
  await inBatches(mine, 1, context, async (workerPool, [run]) => {
    const { point, seed } = run!;
    const ofRun = { ...method, metrics, firstSeed: seeds.first };
    const measured = await workerPool.measure({ ...points[point]!.scenario, seed }, ofRun);
    runs.push(withMetrics({ point, seed, ...measured }, metrics));
    showProgress();
  });
  return {
    sweep: 1,
    ...describeShard(given.scenario.id, work, seeds, shard),
    axes,
    metrics,
    ...(options.vary
      ? { gaps: sentencesOf(points.flatMap(listScenarioGaps)) }
      : await describeCheck(points[0]!, context)),
    ...(points[0]!.scenario.expect && { expect: points[0]!.scenario.expect }),
    ...method,
    ...(runs.length < mine.length && { interrupted: true }),
    seconds: Math.round(performance.now() - start) / 1000,
    warnings,
    runs: runs.slice(),
  };
}

/** The points are not known in advance: each depends on the verdicts so far. */
async function searched(given: Given, options: SweepOptions, context: Context): Promise<SweepResult> {
  const other = (['vary', 'shard'] as const).find((key) => options[key] !== undefined);
  if (other) {
    throw new CommandError('--limit chooses its own values, one after the other, and takes no --{other}', { other });
  }
  const { registry, bugs, seeds, method, ofOptions, isExpected } = given;
  const base = applySettings(given.scenario, { set: given.set, bugs }, registry);
  const scenario = withExpectations(base, isExpected ? (options.expect ?? []) : usualExpectations, registry);
  const parameter = findLimited(scenario, options.limit === true ? undefined : options.limit, registry);
  const metrics = metricsOf(options.metric, [{ scenario, registry }]);
  const warnings = warn([...ofOptions, ...warningsOf(scenario, registry)], context.terminal);
  const search = new LimitSearch(parameter, scenario, Object.keys(given.set));
  const start = performance.now();
  // The search may reach a value that conflicts with other settings, such as a p50 above its p99.
  const withSettings = (set: JsonObject): Scenario | null => {
    try {
      return applySettings(scenario, { set }, registry);
    } catch (error) {
      if (error instanceof InputError && search.summarise().runs.length > 0) return null;
      throw error;
    }
  };
  const measureOn =
    (workerPool: WorkerPool): MeasureSeeds =>
    async (set, chosen, kind, estimate) => {
      const point = context.signal()?.aborted ? null : withSettings(set);
      if (!point) return null;
      context.terminal.progress?.(
        describeTrying(`${parameter.name}=${labelValue(parameter, Number(set[parameter.name]))}`, estimate),
      );
      checkHeap(point, registry, method.until ?? point.horizon);
      return measureSeeds(workerPool, point, chosen, { ...method, metrics, ...kind });
    };
  await withWorkerPool(context, async (workerPool) =>
    search.run(share(seeds), measureOn(workerPool), options.seeds !== undefined),
  );
  const { axes, runs, limit } = search.summarise();
  const used = options.seeds ? seeds : { ...seeds, last: Math.max(seeds.first, ...runs.map(({ seed }) => seed)) };
  return {
    sweep: 1,
    ...describeShard(scenario.id, scenario, used),
    ...(context.signal()?.aborted ? { interrupted: true } : { limit }),
    axes,
    metrics,
    ...((isExpected || options.strict) && (await describeCheck({ scenario, registry }, context))),
    expect: scenario.expect ?? [],
    ...method,
    seconds: Math.round(performance.now() - start) / 1000,
    warnings,
    runs: runs.map((run) => withMetrics(run, metrics)),
  };
}

/** Caveats about the figures. */
function cautionsOf(result: SweepResult, isMerged: boolean): WrittenWarning[] {
  const { axes, runs, metrics, shards, shardCount, limit } = result;
  const points = limit ? listAtLimit(pointsOf(axes, runs), limit) : pointsOf(axes, runs);
  const isOfHeadline = headlineMetrics.some((metric) => metrics.includes(metric));
  const unsteady = points.filter((point) => unsteadyRuns(point) > 0).length;
  const few = points.filter(hasFewSamples).length;
  const cautions = {
    'sweep-unsteady':
      isOfHeadline &&
      unsteady > 0 &&
      `At ${unsteady} of ${points.length} points the delay had not settled: the system is overloaded or disturbed there, or the runs are too short (--until).`,
    'sweep-few-samples':
      isOfHeadline &&
      few > 0 &&
      `At ${few} of ${points.length} points a run delivered fewer than 100 messages or requests after its warm-up: too few for a p99.`,
    'sweep-deterministic':
      isDeterministic(points, metrics) && 'All seeds gave the same figures: nothing random affects them.',
    'sweep-shares-missing':
      isMerged && shards.length < shardCount && `Only ${shards.length} of ${shardCount} shares were merged.`,
  };
  return Object.entries(cautions).flatMap(([code, text]) => (text ? [{ code, text }] : []));
}

function writeFiles(result: SweepResult, { csv, svg }: SweepOptions, terminal: Terminal): void {
  const { axes, runs, metrics } = result;
  const drawn = metrics[0] ?? '';
  const hasCurve = runs.some((run) => typeof run.metrics[drawn] === 'number');
  if (csv !== undefined && runs.length === 0) terminal.fail(emptyFileText(csv, 'the result has no run'));
  if (svg !== undefined && !hasCurve) terminal.fail(emptyFileText(svg, `no run has a value of ${drawn}`));
  if (csv !== undefined) writeFile(csv, Buffer.from(sweepCsv(axes, runs, metrics)));
  if (svg !== undefined) writeFile(svg, Buffer.from(resultChart(result)));
}

function limitStatus(result: SweepResult, options: SweepOptions, context: Context): number {
  const { value, beyond, restsOnDefaults } = result.limit!;
  if (restsOnDefaults) {
    return searchStatus(result, ['The limit would rest on default times of work.'], options, context);
  }
  const open = !beyond && 'The search ended before it found the limit.';
  return value === null ? 1 : searchStatus(result, [open, ...listGaps(result)], options, context);
}

/** Measures a scenario over the values of settings, or merges the results of shards. */
export async function sweep(context: Context, name: string | undefined, options: SweepOptions): Promise<number> {
  const { terminal, catalog } = context;
  checkScenarioOrMerge(name, options.merge);
  checkOutputs({ '--csv': options.csv, '--svg': options.svg }, await inputsOf(name, options, catalog));
  const given = options.merge ? null : await readOptions(name ?? '', options, context);
  const found = given
    ? await (options.limit === undefined ? swept : searched)(given, options, context)
    : mergedFiles(options.merge!, terminal);
  const cautions = cautionsOf(found, options.merge !== undefined);
  // The caveats of one shard do not apply to the merged result.
  const warnings = [...found.warnings.filter(({ code }) => !code.startsWith('sweep-')), ...cautions];
  const result = { ...found, warnings };
  try {
    writeFiles(result, options, terminal);
  } finally {
    await terminal.write(options.json ? jsonText(documentOf(result)) : resultTable(result));
  }
  for (const { text } of cautions) terminal.fail(`netsplit: ${text}`);
  if (found.interrupted) terminal.fail(`netsplit: interrupted after ${found.runs.length} runs: the result is partial`);
  if (result.limit) return limitStatus(given?.isExpected ? result : { ...result, expect: [] }, options, context);
  if (result.runs.some((run) => missedIn(run).length > 0)) return 1;
  return searchStatus(result, listGaps(result), options, context);
}
