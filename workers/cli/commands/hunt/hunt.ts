import { isOfRealProcesses, protocolsOf } from '../../../core/kernel/protocols.ts';
import { InputError } from '../../../io/text/input-error.ts';
import type { HuntOutcome, Recording } from '../../../service/contract.ts';
import { registryFor } from '../../../io/scenarios/needs.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { EFFORT_USUAL, faultKinds, usualFaults, type FaultKind } from '../../../core/model/fault.ts';
import { SECOND } from '../../../core/model/time.ts';
import { grouped } from '../../../core/util/list.ts';
import type { Hunting } from '../shared/worker-pool.ts';
import { rate, mergedFiles, type HuntResult } from './hunt-result.ts';
import { describeStory } from '../../../analysis/hunt/story.ts';
import { undecidedTexts } from '../../../analysis/verdicts.ts';
import { hasFailed } from '../../../analysis/hunt/outcome.ts';
import { tally } from '../../../analysis/hunt/tally.ts';
import { inputsOf, wholeNumber } from '../../system/input.ts';
import { checkOutputs } from '../../system/output.ts';
import { saveRecording } from '../../system/save-recording.ts';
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
import { loadPrepared } from '../shared/prepare.ts';
import { jsonText, table, unknownNameError } from '../../system/terminal.ts';
import { warn } from '../shared/warnings.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { describeCheck } from '../shared/gaps.ts';
import { noEffect } from '../../unused-options.ts';
import type { Context } from '../shared/context.ts';

export type HuntOptions = SearchOptions & {
  readonly seeds: string;
  readonly faults?: string;
  readonly effort?: string;
  readonly bail?: true;
  readonly shrink?: true;
  readonly out?: string;
  readonly json?: true;
};

function faultsOf(text: string | undefined, protocols: Registry): readonly FaultKind[] {
  if (text === undefined) return usualFaults(protocols.map(({ presenter }) => presenter));
  const named = text.split(',').map((part) => part.trim());
  const kinds = faultKinds.filter((kind) => named.includes(kind));
  const unknown = named.find((part) => !kinds.some((kind) => kind === part) && part !== 'none');
  if (unknown === undefined) return kinds;
  throw unknownNameError('--faults names {unknown}; there are: {known}, or none', unknown, faultKinds);
}

/** Seeds per batch: few enough that threads finish together, enough that the messaging overhead is negligible. */
const BATCH_MAX = 16;

/**
 * Runs all seeds, one batch for each thread at a time, or as many as are done when the command is interrupted.
 * @param bail whether to stop at the first seed that fails
 */
async function runSeeds(
  hunting: Hunting,
  seeds: readonly number[],
  bail: boolean,
  context: Context,
): Promise<HuntOutcome[]> {
  const outcomes: HuntOutcome[] = [];
  let failed = 0;
  let firstFailed = Infinity;
  const showProgress = (): void =>
    context.terminal.progress?.(`${outcomes.length} of ${seeds.length} seeds, ${failed} failed`);
  const report = (outcome: HuntOutcome): void => {
    outcomes.push(outcome);
    if (outcome.result === 'violation') failed++;
    if (hasFailed(outcome)) firstFailed = Math.min(firstFailed, outcome.seed);
    showProgress();
  };
  showProgress();
  await inBatches(seeds, bail ? 1 : BATCH_MAX, context, async (workerPool, batch) => {
    if (!bail || firstFailed === Infinity) await workerPool.hunt(hunting, batch, report);
  });
  // Other threads may have tried later seeds. These do not count, so the result does not depend on the number of cores.
  return bail ? outcomes.filter(({ seed }) => seed <= firstFailed) : outcomes;
}

/** The recording of a seed that fails. Shrinking takes long, so an interrupted hunt records the failure as found. */
async function recordSeed(
  hunting: Hunting,
  seed: number,
  shrink: boolean,
  context: Context,
): Promise<Recording | null> {
  const { terminal } = context;
  if (shrink) {
    terminal.progress?.(`making seed ${seed} small`);
    const small = await withWorkerPool(context, async (workerPool) => workerPool.record(hunting, seed, true));
    if (small !== undefined) return small;
    terminal.fail(`netsplit: seed ${seed} was not made small; --seeds ${seed} --shrink does that`);
  }
  terminal.progress?.(`recording seed ${seed}`);
  return (await context.newWorkerPool()).record(hunting, seed, false);
}

async function hunted(name: string, options: HuntOptions, context: Context): Promise<HuntResult> {
  const { scenario, registry, warnings: ofOptions } = await loadPrepared(name, options, context);
  if (isOfRealProcesses(scenario, registry)) throw new InputError('node.recorded');
  warn([...ofOptions, ...warningsOf(scenario, registry)], context.terminal);
  const faults = faultsOf(options.faults, protocolsOf(scenario, registry));
  const seeds = seedsOf(options.seeds);
  const shard = shardOf(options.shard);
  const effort = options.effort === undefined ? EFFORT_USUAL : wholeNumber('--effort', options.effort, 1000);
  const hunting = { scenario, faults, effort };
  const shardSeeds = share(seeds, shard);
  const start = performance.now();
  const found = tally(await runSeeds(hunting, shardSeeds, options.bail === true, context), { scenario, registry });
  const seconds = Math.round(performance.now() - start) / 1000;
  const wasInterrupted = found.tried < shardSeeds.length && context.signal()?.aborted;
  const [failure] = found.violations;
  const recording = failure ? await recordSeed(hunting, failure.seed, options.shrink === true, context) : null;
  return {
    hunt: 1,
    ...describeShard(scenario.id, scenario, seeds, shard),
    bugs: scenario.bugs.slice(),
    faults: faults.slice(),
    effort,
    ...(wasInterrupted && { interrupted: true }),
    ...(await describeCheck({ scenario, registry }, context)),
    ...found,
    seconds,
    seedsPerSecond: rate(found.tried, seconds),
    recording,
    ...(recording && { story: describeStory(recording, registry) }),
  };
}

const NOTHING_FOUND =
  '\nNo check failed in these runs. Other seeds, more nodes or a higher --effort may still find a bug.\n';

function resultTable(result: HuntResult, isShrunk: boolean): string {
  const { seeds, shards, shardCount, violations, unknown, halted, recording } = result;
  const byInvariant = grouped(violations, ({ invariant }) => invariant);
  const rows = [
    ['seeds', `${seeds.first}..${seeds.last}`],
    ...(shardCount > 1 ? [['shares', `${shards.join(', ')} of ${shardCount}`]] : []),
    ['faults', result.faults.join(', ') || 'none'],
    ...(result.bugs.length > 0 ? [['bugs', result.bugs.join(', ')]] : []),
    ['tried', `${result.tried}${result.interrupted ? ', then interrupted' : ''}`],
    ['fine', String(result.fine)],
    ['violations', String(violations.length)],
    ...[...byInvariant].map(([invariant, own]) => [`  ${invariant}`, countText(own, whereViolated)]),
    ['unknown', countText(unknown, whyUnknown)],
    ['halted', countText(halted, ({ text, problem }) => `(${text ?? problem})`)],
    ...Object.entries(result.sometimes ?? {}).map(([name, count]) => [
      'sometimes',
      `${name}: ${count === 0 ? 'never reached' : `in ${counted(count, 'seed')}`}`,
    ]),
    ['seeds a second', String(result.seedsPerSecond)],
    ...(recording ? [['recording', recordingText(recording)]] : []),
  ];
  const isAllFine = result.tried > 0 && result.fine === result.tried;
  return table(['scenario', result.scenario], rows) + (isAllFine ? NOTHING_FOUND : storyText(result, isShrunk));
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function recordingText({ seed, interventions, events }: Recording): string {
  return `seed ${seed}: ${counted(interventions.length, 'intervention')}, ${events} events`;
}

/** How many seeds ended in one way, and a remark on the first. */
function countText<Seed extends { readonly seed: number }>(seeds: readonly Seed[], remarkOn: (first: Seed) => string) {
  return seeds[0] ? `${seeds.length}, first seed ${seeds[0].seed} ${remarkOn(seeds[0])}` : '0';
}

const whyUnknown = ({ invariant, why = 'budget' }: HuntResult['unknown'][number]): string =>
  `(${invariant}: ${undecidedTexts[why]})`;

const whereViolated = ({ event, time, reason }: HuntResult['violations'][number]): string =>
  `at event ${event} (${time / SECOND} s)${reason ? `: ${reason}` : ''}`;

/** The story of a failure that was not shrunk may have hundreds of faults. */
const STORY_LINES_MAX = 60;

function storyText({ story = [], recording }: HuntResult, isShrunk: boolean): string {
  if (!recording || story.length === 0) return '';
  const left = story.length - STORY_LINES_MAX;
  const marks = { fault: 'fault', step: '', state: 'state', violation: 'violated' };
  const [first, ...rows] = story
    .slice(-STORY_LINES_MAX)
    .map(({ time, kind, text }) => [`${(time / SECOND).toFixed(4)} s`, marks[kind], text]);
  const advice = isShrunk ? '--json has all' : '--shrink makes it short';
  const omitted = left > 0 ? `, without its first ${left} lines (${advice})` : '';
  return `\nSeed ${recording.seed}${isShrunk ? ', shrunk to another run that fails the same check' : ''}${omitted}:\n${table(first!, rows)}`;
}

/** Tries many seeds with random faults, or merges the results of shards. @returns 1 when one failed */
export async function hunt(context: Context, name: string | undefined, options: HuntOptions): Promise<number> {
  const { terminal, catalog } = context;
  checkScenarioOrMerge(name, options.merge);
  checkOutputs({ '--out': options.out }, await inputsOf(name, options, catalog));
  const result = options.merge
    ? await mergedFiles(options.merge, catalog, terminal)
    : await hunted(name ?? '', options, context);
  try {
    if (options.out !== undefined && result.recording) {
      saveRecording(options.out, result.recording, await registryFor(result.recording, catalog));
    }
  } finally {
    // Hours of work are printed even where the disk is full.
    await terminal.write(
      options.json ? jsonText(result) : resultTable(result, options.shrink === true && !options.merge),
    );
  }
  if (options.out !== undefined && !result.recording) {
    terminal.fail(`netsplit: ${noEffect('--out', 'without a violation')}`);
  }
  if (result.interrupted) terminal.fail(`netsplit: interrupted after ${result.tried} seeds: the result is partial`);
  if (result.violations.length > 0 || result.halted.length > 0) return 1;
  const undecided = result.unknown.length > 0 && `Seeds without a verdict: ${countText(result.unknown, whyUnknown)}.`;
  return searchStatus(result, [undecided], options, context);
}
