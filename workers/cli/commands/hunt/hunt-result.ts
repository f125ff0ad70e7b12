/** The result of a hunt or of one shard, and the merging of shards. */
import * as v from 'valibot';
import type { Recording } from '../../../service/contract.ts';
import { loadRecording } from '../../../io/recordings/recording.ts';
import { amount, json, list, name, object, time, whole } from '../../../io/text/validate.ts';
import { inFileError } from '../../system/input.ts';
import type { Terminal } from '../../system/terminal.ts';
import { checkFields, mergedShards, readShard, SEEDS_MAX, shardFields } from '../shared/shards.ts';
import type { Catalog } from '../../../protocols/catalog.ts';

const names = list(name, 100);

const schema = object({
  /** The version of this document. */
  hunt: v.literal(1),
  ...shardFields,
  ...checkFields,
  bugs: names,
  faults: names,
  /** A seed's thousands of events for aimed faults; earlier releases had none. */
  effort: v.optional(whole, 0),
  tried: whole,
  fine: whole,
  violations: list(
    object({ seed: whole, invariant: name, event: whole, time, reason: v.exactOptional(v.string()) }),
    SEEDS_MAX,
  ),
  /** Seeds for which a check had no verdict. */
  unknown: list(
    object({ seed: whole, invariant: name, why: v.exactOptional(v.picklist(['budget', 'unrepaired', 'early'])) }),
    SEEDS_MAX,
  ),
  /** Seeds whose run stopped itself. */
  halted: list(object({ seed: whole, problem: name, args: json, text: v.exactOptional(v.string()) }), SEEDS_MAX),
  /** For each reachability check, the number of seeds that satisfied it. */
  sometimes: v.exactOptional(v.record(v.string(), whole)),
  seconds: amount,
  seedsPerSecond: amount,
  /** The recording of the failure with the lowest seed, or null. `loadRecording` migrates and checks it. */
  recording: json,
  /** The key steps of that recording. */
  story: v.exactOptional(
    list(
      object({ event: whole, time, kind: v.picklist(['fault', 'step', 'state', 'violation']), text: v.string() }),
      SEEDS_MAX,
    ),
  ),
});

type Document = v.InferOutput<typeof schema>;
export type HuntResult = Omit<Document, 'recording'> & { readonly recording: Recording | null };

/** @throws CommandError that names the file */
async function readResult(file: string, catalog: Catalog): Promise<HuntResult> {
  const document = readShard(file, schema, 'the result of a hunt');
  if (document.recording === null) return { ...document, recording: null };
  try {
    return { ...document, recording: await loadRecording(document.recording, catalog) };
  } catch (error) {
    throw inFileError(file, error);
  }
}

/**
 * Merges the shards of one hunt. The speed assumes that they ran in parallel.
 * @throws CommandError where they belong to different hunts, or a shard is repeated
 */
export async function mergedFiles(files: readonly string[], catalog: Catalog, terminal: Terminal): Promise<HuntResult> {
  const results: [file: string, result: HuntResult][] = [];
  for (const file of files) results.push([file, await readResult(file, catalog)]);
  const common = mergedShards(results, terminal, 'hunts', [
    ['of', 'the scenario with its settings'],
    ['faults', 'the list of faults'],
    ['effort', 'the effort'],
    ['seeds', 'the range of seeds'],
  ]);
  const all = results.map(([, result]) => result);
  const sum = (part: 'tried' | 'fine'): number => all.reduce((total, result) => total + result[part], 0);
  const bySeed = <Item extends { readonly seed: number }>(items: readonly Item[]): Item[] =>
    items.toSorted((a, b) => a.seed - b.seed);
  const seconds = Math.max(...all.map((result) => result.seconds));
  const [lowest] = bySeed(all.flatMap((result) => (result.recording ? [{ seed: result.recording.seed, result }] : [])));
  const reached = (sought: string): number =>
    all.reduce((total, { sometimes }) => total + (sometimes?.[sought] ?? 0), 0);
  const { sometimes } = all[0]!;
  return {
    // The shard with the lowest failing seed supplies the recording and the story.
    ...(lowest?.result ?? all[0]!),
    ...(sometimes && { sometimes: Object.fromEntries(Object.keys(sometimes).map((key) => [key, reached(key)])) }),
    ...common,
    tried: sum('tried'),
    fine: sum('fine'),
    violations: bySeed(all.flatMap((result) => result.violations)),
    unknown: bySeed(all.flatMap((result) => result.unknown)),
    halted: bySeed(all.flatMap((result) => result.halted)),
    seconds,
    seedsPerSecond: rate(sum('tried'), seconds),
  };
}

/** Three significant digits are enough. */
export function rate(seeds: number, seconds: number): number {
  return seconds > 0 ? Number((seeds / seconds).toPrecision(3)) : 0;
}
