/** Common to `hunt` and `sweep`: seed ranges, sharding across machines, and the threads of one machine. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { version as ownVersion } from '../../../../package.json';
import type { SweepMethod } from '../../../core/contract/sweep.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { shown } from '../../../io/text/input-error.ts';
import { list, name as nameSchema, object, validated, whole } from '../../../io/text/validate.ts';
import { interruptedStatus, unlessInterrupted } from '../../system/interrupt.ts';
import { CommandError, oneLine, type Terminal } from '../../system/terminal.ts';
import type { WorkerPool } from './worker-pool.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import { isSameJson } from '../../../core/util/canonical.ts';
import { readFile } from '../../system/input.ts';
import { parseJson } from '../../../io/text/json-text.ts';
import { SAVED_BYTES_MAX } from '../../../io/text/decode.ts';
import { decodeText } from '../../../io/text/encoding.ts';
import type { ScenarioOptions } from './prepare.ts';
import type { Context } from './context.ts';

/** The options of every command that repeats a run, and can be divided into shards. */
export type SearchOptions = StrictOptions &
  Omit<ScenarioOptions, 'seed'> & { readonly shard?: string; readonly merge?: readonly string[] };

/** The most seeds in one result. */
export const SEEDS_MAX = 10_000_000;

export type SeedRange = { readonly first: number; readonly last: number };
type Shard = { readonly index: number; readonly count: number };
const WHOLE: Shard = { index: 1, count: 1 };

/** `1..1000`, or one seed. */
export function seedsOf(text: string, most = SEEDS_MAX): SeedRange {
  const match = /^(\d+)(?:\.\.(\d+))?$/.exec(text);
  const first = Number(match?.[1]);
  const last = Number(match?.[2] ?? match?.[1]);
  const fits =
    match && Number.isSafeInteger(first) && Number.isSafeInteger(last) && first <= last && last - first < most;
  if (!fits) {
    throw new CommandError('--seeds is {text}; a range such as 1..1000 is expected, of at most {most} seeds', {
      text: shown(text),
      most,
    });
  }
  return { first, last };
}

export function shardOf(text: string | undefined): Shard {
  if (text === undefined) return WHOLE;
  const match = /^(\d{1,7})\/(\d{1,7})$/.exec(text);
  const [index, count] = [Number(match?.[1]), Number(match?.[2])];
  if (match && index >= 1 && index <= count) return { index, count };
  throw new CommandError('--shard is {text}; I/N is expected, I from 1 to N', { text: shown(text) });
}

/** A shard's seeds: every N-th of the range, because slow seeds cluster, and no shard should get them all. */
export function share({ first, last }: SeedRange, { index, count }: Shard = WHOLE): number[] {
  const seeds: number[] = [];
  for (let seed = first + index - 1; seed <= last; seed += count) seeds.push(seed);
  return seeds;
}

/** Runs a job on the command's worker pool. @returns undefined if the command was interrupted */
export async function withWorkerPool<Value>(
  context: Context,
  work: (workerPool: WorkerPool) => Promise<Value>,
): Promise<Value | undefined> {
  const signal = context.signal();
  const workerPool = await context.newWorkerPool();
  const value = await unlessInterrupted(signal, async () => work(workerPool));
  if (signal?.aborted) await workerPool.end();
  return value;
}

/** Works through the items, a batch for each thread at a time, until all are done or the command is interrupted. */
export async function inBatches<Item>(
  items: readonly Item[],
  batchMax: number,
  context: Context,
  work: (workerPool: WorkerPool, batch: readonly Item[]) => Promise<void>,
  threads?: number,
): Promise<void> {
  let next = 0;
  const goesOn = (): boolean => next < items.length && !context.signal()?.aborted;
  const thread = async (workerPool: WorkerPool): Promise<void> => {
    const batch = Math.max(1, Math.min(batchMax, Math.floor(items.length / (4 * workerPool.size))));
    while (goesOn()) await work(workerPool, items.slice(next, (next += batch)));
  };
  await withWorkerPool(context, async (workerPool) =>
    Promise.all(Array.from({ length: threads ?? workerPool.size }, async () => thread(workerPool))),
  );
}

/** Runs a scenario with each seed at once. */
export async function measureSeeds(
  pool: WorkerPool,
  scenario: Scenario,
  seeds: readonly number[],
  method: SweepMethod,
) {
  return Promise.all(seeds.map(async (seed) => ({ ...(await pool.measure({ ...scenario, seed }, method)), seed })));
}

/** The values of `shardFields`. @param work the scenario with its settings, and whatever else the results depend on */
export function describeShard(scenario: string, work: object, seeds: SeedRange, { index, count }: Shard = WHOLE) {
  const of = createHash('sha256').update(JSON.stringify(work)).digest('hex');
  return { versions: [ownVersion], scenario, of, seeds, shardCount: count, shards: [index] };
}

/** @throws CommandError unless there is either a scenario or `--merge` */
export function checkScenarioOrMerge(name: string | undefined, merge: readonly string[] | undefined): void {
  if (merge && name !== undefined) {
    throw new CommandError('--merge puts results together and runs nothing: no scenario is expected');
  }
  if (!merge && name === undefined) throw new CommandError('a scenario is expected, or --merge with files');
}

/** The fields of every result that can be merged. */
export const shardFields = {
  /** The versions of Netsplit that made the result: several, if it was merged from theirs. */
  versions: v.optional(list(nameSchema, 100), ['1.0.0 or earlier']),
  scenario: nameSchema,
  /** SHA-256 of the scenario with its settings and the method: only shards of the same work are merged. */
  of: nameSchema,
  seeds: object({ first: whole, last: whole }),
  shardCount: whole,
  /** The numbers of the shards in this result, counted from 1. */
  shards: list(whole, SEEDS_MAX),
  /** Only where the command was interrupted before all of its runs were made. */
  interrupted: v.exactOptional(v.literal(true)),
};

/** The expectations that a result's runs were judged by, and what they left unchecked. */
export const checkFields = {
  expect: v.exactOptional(list(v.string(), 10_000)),
  gaps: v.exactOptional(list(v.string(), 10_000)),
};

type Sharded = {
  readonly expect?: readonly string[];
  readonly gaps?: readonly string[];
  readonly interrupted?: true;
  readonly shards: readonly number[];
  readonly shardCount: number;
  readonly versions: readonly string[];
};

/** @throws CommandError that names the file */
export function readShard<Schema extends v.GenericSchema>(file: string, schema: Schema, kind: string) {
  return readFile(file, (_name, bytes) => validated(schema, parseJson(decodeText(bytes, SAVED_BYTES_MAX)), kind));
}

function mergeVersions(results: readonly (readonly [file: string, result: Sharded])[], terminal: Terminal): string[] {
  const versions = [...new Set(results.flatMap(([, result]) => result.versions))].sort();
  if (versions.length > 1) {
    const filesOf = (version: string) =>
      results.flatMap(([file, result]) => (result.versions.includes(version) ? file : []));
    const files = oneLine(versions.map((version) => `${filesOf(version).join(', ')} (${version})`).join('; '));
    terminal.fail(
      `netsplit: These files come from different versions of Netsplit, whose results can differ: ${files}.`,
    );
  }
  return versions;
}

/**
 * The shards that these results hold, in ascending order, and their versions, with a warning if those differ.
 * @param results by the files that they come from
 * @param same the parts in which all must agree, with their names
 * @throws CommandError where they belong to different jobs, or a shard is repeated
 */
export function mergedShards<Result extends Sharded>(
  results: readonly (readonly [file: string, result: Result])[],
  terminal: Terminal,
  kind: 'hunts' | 'sweeps' | 'searches',
  same: readonly (readonly [part: keyof Result, name: string])[],
): { shards: number[]; versions: string[]; gaps: string[]; interrupted?: true } {
  const [first] = results;
  if (!first) throw new CommandError('--merge expects files');
  const [firstFile, one] = first;
  // Before any refusal, since another version may be why the same scenario has another fingerprint.
  const versions = mergeVersions(results, terminal);
  const parts: typeof same = [['shardCount', 'the number of shares']];
  const seen = new Map<number, string>();
  for (const [file, result] of results) {
    for (const [part, name] of [...same, ...parts]) {
      if (JSON.stringify(result[part]) === JSON.stringify(one[part])) continue;
      const args = { file, firstFile, kind, name };
      throw new CommandError('{file} and {firstFile} are of different {kind}: {name} is not the same', args);
    }
    for (const shard of result.shards) {
      const other = seen.get(shard);
      if (other !== undefined) {
        const args = { file, other, shard, count: one.shardCount };
        throw new CommandError('{file} and {other} both hold share {shard} of {count}', args);
      }
      seen.set(shard, file);
    }
  }
  const gaps = results.flatMap(
    ([file, result]) => result.gaps ?? `${file} does not say what it checked: make it again with --shard.`,
  );
  const interruption = results.some(([, result]) => result.interrupted) && ({ interrupted: true } as const);
  return { shards: [...seen.keys()].sort((a, b) => a - b), versions, gaps: [...new Set(gaps)], ...interruption };
}

/** The status of a search, a shard or merged shards in which no run has failed. */
export function searchStatus(
  { shards, shardCount, interrupted, expect = [], gaps = [] }: Sharded,
  ownGaps: readonly (string | false)[],
  options: StrictOptions & { readonly expect?: readonly string[]; readonly merge?: readonly string[] },
  { terminal, signal }: Context,
): number {
  const isJudged = (text: string) => expect.some((each) => isSameJson(parseExpectation(each), parseExpectation(text)));
  const unjudged = (options.expect ?? []).filter((text) => !isJudged(text));
  for (const text of unjudged) {
    terminal.fail(
      `netsplit: Missed: ${text}. The shards hold no verdict on it: make each of them again with --expect.`,
    );
  }
  if (unjudged.length > 0) return 1;
  if (interrupted) return interruptedStatus(signal());
  // A shard has done all that it was asked for.
  const isShort = shards.length < shardCount && (options.merge !== undefined || options.strict === true);
  const missing = isShort && `The result holds only ${shards.length} of ${shardCount} shards.`;
  return strictStatus([missing, ...gaps, ...ownGaps], { ...options, expect }, terminal);
}
