import { DURATION_MAX, DURATION_STEP } from '../../../analysis/weak-spots/period.ts';
import {
  describeLongJob,
  describeRemaining,
  listFinal,
  LONG_JOB_EVENTS,
  orderTrials,
  RemainingTime,
  SHORT_JOB_EVENTS,
  withSpot,
} from '../../../analysis/weak-spots/report/progress.ts';
import { isBroken, rankSpots, sortOut } from '../../../analysis/weak-spots/report/ranking.ts';
import { isFixable, listRows, methodOf } from '../../../analysis/weak-spots/report/rows.ts';
import { Sentences } from '../../../analysis/weak-spots/report/sentences.ts';
import type {
  FailureTrial,
  Fixes,
  Spot,
  WeakSpotMethod,
  WeakSpotPlan,
  WeakSpots,
} from '../../../core/contract/weak-spots.ts';
import { allSingleFaults, USUAL_DURATION } from '../../../core/model/fault.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { parseDuration } from '../../../core/model/time.ts';
import { grouped } from '../../../core/util/list.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { shown } from '../../../io/text/input-error.ts';
import { narrow, readLayout, type FormatOptions } from '../../system/layout.ts';
import { CommandError, jsonText } from '../../system/terminal.ts';
import { loadPrepared, type prepared } from '../shared/prepare.ts';
import {
  checkScenarioOrMerge,
  describeShard,
  inBatches,
  searchStatus,
  seedsOf,
  shardOf,
  share,
  withWorkerPool,
  type SearchOptions,
} from '../shared/shards.ts';
import { checkHeap, warn } from '../shared/warnings.ts';
import { mergeWeakSpots, type WeakSpotsResult } from './weak-spots-result.ts';
import { describeWeakSpots } from './weak-spots-text.ts';
import type { WorkerPool } from '../shared/worker-pool.ts';
import { describeCheck } from '../shared/gaps.ts';
import { noEffect } from '../../unused-options.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import type { Context } from '../shared/context.ts';
import { isSystem } from '../../../core/model/members.ts';

export type WeakSpotsOptions = SearchOptions &
  FormatOptions & {
    readonly faults: string;
    readonly for?: string;
    readonly seeds?: string;
    readonly fixes?: true;
    readonly verbose?: true;
  };

const SEEDS_MAX = 1000;
/** The number of rows that a terminal shows during the search. */
const ROWS_SHOWN = 8;

type SeedPlan = WeakSpotPlan & { readonly scenario: Scenario };
type Job = SeedPlan & { readonly trial: FailureTrial };

function readMethod(options: WeakSpotsOptions): WeakSpotMethod {
  const names = options.faults.split(',').flatMap((name) => (name.trim() === 'all' ? allSingleFaults : name.trim()));
  const unknown = names.find((name) => !allSingleFaults.some((fault) => fault === name));
  if (unknown !== undefined) {
    const args = { unknown: shown(unknown), known: [...allSingleFaults, 'all'] };
    throw new CommandError('--faults names {unknown}; there are: {known}', args);
  }
  const faults = allSingleFaults.filter((fault) => names.includes(fault));
  if (options.for === undefined) return { faults };
  const duration = parseDuration(options.for);
  if (!duration || duration % DURATION_STEP !== 0 || duration > DURATION_MAX) {
    const args = { text: shown(options.for) };
    throw new CommandError('--for is {text}; a time from 100ms to 300s is expected, in steps of 100ms', args);
  }
  return { faults, duration };
}

/** Runs each seed without failures to plan its trials, in a thread that is then warm for them. Warns of a long job. */
async function planSeeds(
  scenarios: readonly Scenario[],
  method: WeakSpotMethod,
  shardCount: number,
  { terminal, newWorkerPool }: Context,
): Promise<SeedPlan[]> {
  const workerPool = await newWorkerPool();
  const plans: SeedPlan[] = [];
  for (const scenario of scenarios) {
    terminal.progress?.(`seed ${scenario.seed} without any failure`);
    const plan = await workerPool.planWeakSpots(scenario, plans[0] ? methodOf(method, [plans[0]]) : method);
    const runs = Math.ceil((scenarios.length * plan.trials.length) / shardCount);
    if (plans.length === 0 && runs * plan.eventsPerTrial > LONG_JOB_EVENTS) {
      terminal.fail(`netsplit: ${describeLongJob(runs, 'en')}`);
    }
    plans.push({ ...plan, scenario });
  }
  return plans;
}

/** Shows the worst rows so far, and the time that remains. */
async function tryFailures(jobs: readonly Job[], sentences: Sentences, context: Context): Promise<Spot[]> {
  const events = jobs.reduce((sum, { eventsPerTrial }) => sum + eventsPerTrial, 0);
  const threads = events < SHORT_JOB_EVENTS ? 1 : (await context.newWorkerPool()).size;
  const ordered = [...grouped(jobs, ({ scenario }) => scenario).values()].flatMap((ofSeed) => {
    const trials = orderTrials(
      ofSeed.map(({ trial }) => trial),
      ofSeed[0]!.terms,
      context.terminal.progress !== undefined,
    );
    return trials.map((trial) => ({ ...ofSeed[0]!, trial }));
  });
  const remaining = new RemainingTime(
    ordered.map(({ trial }) => trial),
    threads,
  );
  let spots: readonly Spot[] = [];
  const describeProgress = (): string => {
    const longer = spots.length - listFinal(spots).length;
    const isRefining = spots.length === jobs.length && longer > 0;
    const count = isRefining ? `longer trials: ${longer}` : `${spots.length} of ${jobs.length} failures`;
    const { ms } = remaining;
    return ms ? `${count}, ${describeRemaining(ms, 'en')}` : count;
  };
  const listWorst = (): string[] =>
    sortOut(rankSpots(spots))
      .harmful.slice(0, ROWS_SHOWN)
      .map((spot) => `${sentences.failure(spot)}: ${sentences.effect(spot)}`);
  const tryNext = async (workerPool: WorkerPool, [job]: readonly Job[]): Promise<void> => {
    context.terminal.progress?.(describeProgress(), listWorst());
    const start = performance.now();
    const spot = await workerPool.tryFailure(job!.scenario, job!.terms, job!.trial);
    remaining.add(job!.trial, performance.now() - start);
    spots = withSpot(spots, spot);
    context.terminal.progress?.(describeProgress(), listWorst());
  };
  await inBatches(ordered, 1, context, tryNext, threads);
  return listFinal(spots);
}

/** Adds the fixes of each row's worst failure. In JSON all failures get `fixes`, even after an interruption. */
async function withFixes(ranked: readonly Spot[], { scenario, method, options, context }: Search): Promise<Spot[]> {
  const rows = listRows(ranked).map(({ worst, others }) => [worst, ...(options.json ? others : [])].filter(isFixable));
  const found = new Map<Spot, Fixes>();
  await inBatches(rows, 1, context, async (workerPool, [spots]) => {
    context.terminal.progress?.(`fixes for ${found.size} of ${rows.flat().length} failures`);
    const fixes = await workerPool.findFixes(scenario, method, spots!);
    spots!.forEach((spot, at) => found.set(spot, fixes[at]!));
  });
  const none = context.signal()?.aborted && !options.json ? {} : { fixes: [], rejected: [] };
  return ranked.map((spot) => ({ ...spot, ...(found.get(spot) ?? none) }));
}

/** Reads the options, and runs each seed without any failure. */
export async function planSearch(
  { scenario, registry, warnings }: ReturnType<typeof prepared>,
  options: WeakSpotsOptions,
  context: Context,
) {
  const asked = readMethod(options);
  const shard = shardOf(options.shard);
  const seeds = seedsOf(options.seeds ?? String(scenario.seed), SEEDS_MAX);
  checkHeap(scenario, registry, asked.duration ?? USUAL_DURATION);
  const written = warn([...warnings, ...warningsOf(scenario, registry)], context.terminal);
  if (options.fixes && !isSystem(scenario)) {
    const text = noEffect('--fixes', 'here: fixes are only for systems of parts');
    context.terminal.fail(`netsplit: ${text}`);
    written.push({ code: 'no-fixes', text });
  }
  const scenarios = share(seeds).map((seed) => ({ ...scenario, seed }));
  const plans = await planSeeds(scenarios, asked, shard.count, context);
  const method = methodOf(asked, plans.slice(0, 1));
  return { scenario, registry, shard, seeds, written, plans, method, options, context };
}

/** Plans again with other lengths of the failures. */
export async function withMethod(search: Search, method: WeakSpotMethod): Promise<Search> {
  if (isSameJson(method, search.method)) return search;
  const scenarios = search.plans.map(({ scenario }) => scenario);
  return { ...search, method, plans: await planSeeds(scenarios, method, search.shard.count, search.context) };
}

export type Search = Awaited<ReturnType<typeof planSearch>>;

/** What the trials have left open, and the expectations that they miss only for a time. */
function listTrialGaps({ baseline, spots }: WeakSpots): string[] {
  const sentences = new Sentences(baseline, 'en');
  const checked = spots.filter(({ accepted }) => !accepted);
  const untested = checked.filter(({ tested }) => !tested);
  return [
    ...untested.map((spot) => `Not tested: ${sentences.failure(spot)}. Raise --for or the load.`),
    ...checked.flatMap((spot) =>
      (spot.missedDuring ?? []).map((text) => `"${text}" is missed when ${sentences.failure(spot)}.`),
    ),
  ];
}

/** Judges the shares that rest on too few requests with further seeds, unless the user has chosen the seeds. */
async function withFurtherSeeds(spots: readonly Spot[], { plans, method, options, context }: Search) {
  const unchanged = { spots, gaps: [] };
  if (options.seeds !== undefined || context.signal()?.aborted || !spots.some(({ shares }) => shares)) return unchanged;
  const { scenario, trials, eventsPerTrial } = plans[0]!;
  const terms = { method, eventsPerTrial, failures: trials.filter(({ failure }) => !failure.accepted).length };
  context.terminal.progress?.('further seeds, for enough requests');
  return (await withWorkerPool(context, async (pool) => pool.tryFurtherSeeds(scenario, terms, spots))) ?? unchanged;
}

/**
 * Tries this shard's part of each seed's failures.
 * @param hasFurtherSeeds by default only if the search would pass without them
 */
export async function findWeakSpots(search: Search, hasFurtherSeeds?: boolean): Promise<WeakSpotsResult> {
  const { scenario, registry, shard, seeds, written, plans, method, options, context } = search;
  const unwell = plans.find(({ terms }) => terms.baseline.outage);
  const { baseline } = (unwell ?? plans.find(({ terms }) => terms.baseline.missed.length > 0) ?? plans[0]!).terms;
  const all = unwell ? [] : plans.flatMap((plan) => plan.trials.map((trial) => ({ ...plan, trial })));
  const shardTrials = share({ first: 0, last: all.length - 1 }, shard).map((index) => all[index]!);
  const spots = await tryFailures(shardTrials, new Sentences(baseline, 'en'), context);
  const check = await describeCheck({ scenario, registry }, context);
  const first = { baseline, total: all.length, spots };
  const passes = !isBroken(first) && check.gaps.length + listTrialGaps(first).length === 0;
  const further = (hasFurtherSeeds ?? passes) ? await withFurtherSeeds(spots, search) : { spots, gaps: [] };
  const ranked = rankSpots(further.spots);
  const finished = options.fixes ? await withFixes(ranked, search) : ranked;
  return {
    weakSpots: 1,
    ...describeShard(scenario.id, { scenario, method }, seeds, shard),
    ...check,
    gaps: [...new Set([...check.gaps, ...further.gaps])],
    total: all.length,
    tried: spots.length,
    ...((spots.length < shardTrials.length || context.signal()?.aborted) && { interrupted: true }),
    warnings: written,
    baseline,
    spots: finished,
  };
}

export function weakSpotsStatus(result: WeakSpotsResult, options: WeakSpotsOptions, context: Context): number {
  return isBroken(result) ? 1 : searchStatus(result, listTrialGaps(result), options, context);
}

/** Ranks the single failures of a scenario, or merges the results of shards. */
export async function weakSpots(
  context: Context,
  name: string | undefined,
  options: WeakSpotsOptions,
): Promise<number> {
  const { terminal } = context;
  checkScenarioOrMerge(name, options.merge);
  const layout = readLayout(options, narrow);
  const loaded = name === undefined ? null : await loadPrepared(name, options, context);
  const search = loaded && (await planSearch(loaded, options, context));
  const result = search ? await findWeakSpots(search) : mergeWeakSpots(options.merge!, terminal);
  await terminal.write(options.json ? jsonText(result) : describeWeakSpots(result, layout, options.verbose ?? false));
  const { shards, shardCount, interrupted } = result;
  if (!loaded && shards.length < shardCount) {
    terminal.fail(`netsplit: Only ${shards.length} of ${shardCount} shares were merged.`);
  }
  if (interrupted && options.fixes) terminal.fail('netsplit: interrupted: fixes may be missing');
  return weakSpotsStatus(result, options, context);
}
