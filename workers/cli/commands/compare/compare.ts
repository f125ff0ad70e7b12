import { formatDifference, formatMean } from '../../../analysis/sweep/report/comparison-text.ts';
import {
  comparedMetrics,
  compareMetric,
  comparisonMethod,
  isClear,
  listFiniteMetrics,
  SEEDS_COMPARED,
  type Difference,
  type RunPair,
} from '../../../analysis/sweep/report/comparison.ts';
import {
  isDecided,
  listGroupDifferences,
  SEEDS_FIRST,
  type GroupDifference,
} from '../../../analysis/sweep/report/group-differences.ts';
import { readUntil, RUNS_MAX } from '../../../analysis/sweep/plan.ts';
import type { Measurement, SweepMethod } from '../../../core/contract/sweep.ts';
import { headlineSubject } from '../../../core/kernel/accounts.ts';
import { protocolsOf } from '../../../core/kernel/protocols.ts';
import { singleFaults } from '../../../core/model/fault.ts';
import { hasOngoingWork, summaryFields, type HeadlineSubject } from '../../../core/model/headline.ts';
import { writeDuration } from '../../../core/model/time.ts';
import { lookUp } from '../../../core/util/names.ts';
import { writeEventsLine } from '../../../io/scenarios/short/events-line.ts';
import { shown } from '../../../io/text/input-error.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { interruptedStatus } from '../../system/interrupt.ts';
import { readLayout, type FormatOptions, type Layout } from '../../system/layout.ts';
import { CommandError, jsonText } from '../../system/terminal.ts';
import { compareWeakSpots, type Design as NamedDesign } from './compare-weak-spots.ts';
import { loadPrepared } from '../shared/prepare.ts';
import { inBatches, seedsOf, share } from '../shared/shards.ts';
import { metricsOf, type SweepOptions } from '../sweep/sweep.ts';
import { checkHeap, warn } from '../shared/warnings.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { describeCheck } from '../shared/gaps.ts';
import type { Context } from '../shared/context.ts';

export type CompareOptions = StrictOptions &
  Pick<SweepOptions, 'seeds' | 'set' | 'metric' | 'until' | 'expect'> &
  FormatOptions & { readonly weakSpots?: true; readonly faults?: string; readonly for?: string };

type Design = NamedDesign & { readonly subject: HeadlineSubject };
type Differences = readonly (readonly [metric: string, Difference])[];
type Compared = { readonly groups: readonly GroupDifference[]; readonly differences: Differences };

const LABELS = {
  reliability: 'reliability',
  delayP99Ms: 'delay p99',
  delayP95Ms: 'delay p95',
  delayP50Ms: 'median delay',
  delayMeanMs: 'mean delay',
  throughputPerS: 'throughput',
};

const labelOf = (metric: string): string => lookUp(LABELS, metric) ?? metric;

function readSeeds(text = `1..${SEEDS_COMPARED}`): number[] {
  const range = seedsOf(text);
  const count = range.last - range.first + 1;
  if (count >= 2 && 2 * count <= RUNS_MAX) return share(range);
  throw new CommandError('--seeds gives {count}; an interval takes 2 to {most} seeds', { count, most: RUNS_MAX / 2 });
}

/** Remarks on the units of work, unless both designs do the same ongoing work. */
function remarksOnUnits(a: Design, b: Design): string[] {
  if (a.subject.unit === b.subject.unit && hasOngoingWork(a.subject)) return [];
  return [
    `Reliability, delay and throughput count ${a.subject.unit} in ${a.name}, and ${b.subject.unit} in ${b.name}.`,
  ];
}

/** `crash: db` kills one server in a design, and both in the design with a replica. */
function remarksOnEvents(designs: readonly Design[]): string[] {
  const lines = designs.map(({ scenario, registry }) => writeEventsLine(scenario.interventions, registry));
  if (lines[0] === lines[1]) return [];
  return ['The two suffer different failures.', ...designs.map(({ name }, at) => `${name} has ${lines[at]}`)];
}

const isOfGroup = (metric: string): boolean => summaryFields.some((field) => metric.endsWith(`.${field}`));

/** Groups come into being during a run, so `checkGroups` checks their names afterwards. */
function readMetrics(asked: readonly string[], designs: readonly Design[]): string[] {
  const others = asked.filter((metric) => !isOfGroup(metric));
  return [...new Set([...metricsOf(others, designs), ...asked])];
}

function checkGroups(metrics: readonly string[], runs: readonly Measurement[]): void {
  const unknown = metrics.filter(isOfGroup).find((metric) => runs.every((run) => run.work && !(metric in run.metrics)));
  if (unknown === undefined) return;
  const known = [...new Set(runs.flatMap(({ work }) => work!.groups.map(({ name }) => name)))];
  throw new CommandError('--metric names {unknown}, which is no number of these groups: {known}', {
    unknown: shown(unknown),
    known,
  });
}

async function measurePairs(
  designs: readonly Design[],
  seeds: readonly number[],
  method: SweepMethod,
  context: Context,
): Promise<RunPair[]> {
  const runs = seeds.flatMap((seed) => designs.map(({ scenario }) => ({ ...scenario, seed })));
  const results: Measurement[] = [];
  let done = 0;
  await inBatches([...runs.keys()], 1, context, async (workerPool, [at]) => {
    results[at!] = await workerPool.measure(runs[at!]!, method);
    context.terminal.progress?.(`${++done} of ${runs.length} runs`);
  });
  return seeds.map((_seed, at) => [results[2 * at]!, results[2 * at + 1]!]);
}

const measureUntilDecided: typeof measurePairs = async (designs, seeds, method, context) => {
  const first = await measurePairs(designs, seeds.slice(0, SEEDS_FIRST), method, context);
  if (context.signal()?.aborted || isDecided(first)) return first;
  return [...first, ...(await measurePairs(designs, seeds.slice(SEEDS_FIRST), method, context))];
};

function groupText({ metric, work, harm, a, b }: GroupDifference): string {
  const [before, now] = [formatMean(metric, a), formatMean(metric, b)];
  if (metric === 'badShare') return `${now} of ${work.en} ${harm.en}, instead of ${before}`;
  return `${work.en} take ${now} on average, instead of ${before}`;
}

function groupLabel({ metric, work, harm }: GroupDifference): string {
  return metric === 'badShare' ? `${work.en} that ${harm.en}` : `mean delay of ${work.en}`;
}

/** The weightiest finding, or else the first figure whose interval shows a difference. */
function answerText([a, b]: readonly string[], { groups: [weightiest], differences }: Compared): string {
  if (weightiest) return `With ${b}, ${groupText(weightiest)}.`;
  const clear = differences.find(([metric, each]) => isClear(metric, each));
  if (!clear) {
    const isMeasured = differences.some(([, { difference }]) => difference !== null);
    return isMeasured ? `No clear difference between ${a} and ${b}.` : `${a} and ${b} have no figure in common.`;
  }
  const [metric, means] = clear;
  return `With ${b}, ${labelOf(metric)} is ${formatMean(metric, means.b)} instead of ${formatMean(metric, means.a)}.`;
}

function differenceText(metric: string, each: Difference): string {
  if (each.difference === null) return 'some runs have no value';
  if (!isClear(metric, each)) return 'no clear difference';
  const { difference, low, high } = formatDifference(metric, each);
  return `${difference} (${low} to ${high})`;
}

const runsOf = (pairs: readonly RunPair[], side: number): Measurement[] => pairs.map((pair) => pair[side]!);

/** Remarks on the problems in the runs of one design. */
function remarksOn(name: string, runs: readonly Measurement[]): string[] {
  const faults = runs.flatMap(({ halted, violation, missed = [] }) => [
    ...(halted === null ? [] : ['stops with an error, which "netsplit run" names,']),
    ...(violation === null ? [] : [`breaks the check "${violation}"`]),
    ...missed.map((text) => `misses "${text}"`),
  ]);
  return [...new Set(faults)].map(
    (fault) => `${name} ${fault} in ${faults.filter((each) => each === fault).length} of ${runs.length} seeds.`,
  );
}

function tableText(names: readonly string[], compared: Compared, seeds: string, layout: Layout): string {
  const labelled = [
    ...compared.groups.map((each) => [groupLabel(each), each.metric, each] as const),
    ...compared.differences.map(([metric, each]) => [labelOf(metric), metric, each] as const),
  ];
  const rows = labelled.map(([label, metric, each]) => [
    label,
    formatMean(metric, each.a),
    formatMean(metric, each.b),
    differenceText(metric, each),
  ]);
  return layout.table([`mean of seeds ${seeds}`, ...names, 'difference (95% interval)'], rows);
}

/** Only the second design is checked: a comparison often begins with a bad one. */
async function judgeSecond(design: Design, pairs: readonly RunPair[], options: CompareOptions, context: Context) {
  const runs = runsOf(pairs, 1);
  if (runs.some(({ missed = [] }) => missed.length > 0) || pairs.flat().some(({ halted }) => halted !== null)) return 1;
  const { expect, gaps } = await describeCheck(design, context);
  const ofRuns = [...remarksOn(design.name, runs), ...runs.flatMap((run) => run.gaps ?? [])];
  return strictStatus([...ofRuns, ...gaps], { ...options, expect }, context.terminal);
}

/** Runs two scenarios on the same seeds, and says how their figures differ. */
async function compareFigures(
  designs: readonly [Design, Design],
  options: CompareOptions,
  context: Context,
): Promise<number> {
  const [{ terminal }, names, layout] = [context, designs.map(({ name }) => name), readLayout(options)];
  const seeds = readSeeds(options.seeds);
  const isFinite = designs.every(({ subject }) => !hasOngoingWork(subject));
  const known = options.metric ? readMetrics(options.metric, designs) : isFinite ? null : comparedMetrics;
  const usual = comparisonMethod(designs[0].scenario, designs[1].scenario);
  const method = {
    ...usual,
    ...(options.until !== undefined && { until: readUntil(options.until) }),
    ...(known && { metrics: known }),
  };
  for (const { scenario, registry } of designs) checkHeap(scenario, registry, method.until ?? scenario.horizon);
  const warnings = designs.flatMap((each) =>
    warn([...each.warnings, ...warningsOf(each.scenario, each.registry)], each.terminal),
  );
  const signal = context.signal();
  const measure = options.seeds || options.metric ? measurePairs : measureUntilDecided;
  const pairs = await measure(designs, seeds, method, context);
  if (signal?.aborted) return interruptedStatus(signal);
  const range = options.seeds ?? `1..${pairs.length}`;
  const metrics = known ?? listFiniteMetrics(pairs);
  const differences = metrics.map((metric) => [metric, compareMetric(pairs, metric)] as const);
  checkGroups(metrics, pairs.flat());
  const compared = { differences, groups: options.metric ? [] : listGroupDifferences(pairs) };
  const remarks = [
    ...remarksOnUnits(...designs),
    ...(method.until === null ? [] : [`Both ran for ${writeDuration(method.until)}.`]),
    ...names.flatMap((name, side) => remarksOn(name, runsOf(pairs, side))),
    ...remarksOnEvents(designs),
  ];
  const document = {
    answer: answerText(names, compared),
    seeds: seedsOf(range),
    metrics: Object.fromEntries(
      differences.map(([metric, each]) => [metric, { ...each, isClear: isClear(metric, each) }]),
    ),
    groups: compared.groups.map(({ work: _work, harm: _harm, ...figures }) => figures),
    remarks,
    warnings,
  };
  const text = `${[document.answer, ...remarks].map(layout.line).join('')}\n${tableText(names, compared, range, layout)}`;
  await terminal.write(options.json ? jsonText(document) : text);
  return judgeSecond(designs[1], pairs, options, context);
}

export async function compare(
  context: Context,
  before: string,
  after: string,
  options: CompareOptions,
): Promise<number> {
  const load = async (name: string): Promise<Design> => {
    const loaded = await loadPrepared(name, options, context);
    const subject = headlineSubject(loaded.scenario, protocolsOf(loaded.scenario, loaded.registry));
    const terminal = { ...context.terminal, fail: (text: string) => context.terminal.fail(`${text} (${name})`) };
    return { name, subject, terminal, ...loaded };
  };
  const designs = [await load(before), await load(after)] as const;
  const usual = { faults: singleFaults.join() };
  if (options.weakSpots) return compareWeakSpots(designs, { ...usual, ...options }, context);
  if (options.faults ?? options.for) throw new CommandError('--faults and --for go with --weak-spots');
  return compareFigures(designs, options, context);
}
