/** The result of a search for weak spots or of one shard, and how shards are merged. */
import * as v from 'valibot';
import { rankSpots } from '../../../analysis/weak-spots/report/ranking.ts';
import { findingKinds, groupKinds } from '../../../core/contract/effect.ts';
import type { WeakSpots } from '../../../core/contract/weak-spots.ts';
import { allSingleFaults } from '../../../core/model/fault.ts';
import { headlineUnits } from '../../../core/model/headline.ts';
import { countOutcomes } from '../../../core/model/work/counts.ts';
import { outageStates } from '../../../core/model/work/state.ts';
import { amount, list, name, object, probability, whole } from '../../../io/text/validate.ts';
import type { Terminal } from '../../system/terminal.ts';
import { checkFields, mergedShards, readShard, shardFields } from '../shared/shards.ts';

const texts = list(v.string(), 100_000);

/** Up to 1.2.0, `late` included the overdue units. */
const counts = v.pipe(
  object({
    offered: whole,
    judged: whole,
    onTime: v.exactOptional(whole),
    late: whole,
    failed: whole,
    overdue: v.optional(whole, 0),
    pending: v.exactOptional(whole),
    delayMeanMs: v.nullable(amount),
  }),
  v.transform(({ offered, judged, late, failed, overdue, delayMeanMs }) => {
    const totals = { done: judged - failed - overdue, late, failed, overdue, pending: offered - judged };
    return { offered, judged, ...countOutcomes(totals), delayMeanMs };
  }),
);

const finding = object({
  kind: v.picklist(findingKinds),
  group: object({
    name: v.string(),
    kind: v.picklist(groupKinds),
    unit: v.picklist(headlineUnits),
    isCallee: v.boolean(),
    hasDeadLetters: v.exactOptional(v.literal(true)),
  }),
  size: v.number(),
  lateAfterMs: amount,
  hasBacklog: v.exactOptional(v.literal(true)),
  without: counts,
  with: counts,
});

const words = object({ en: v.string(), zh: v.string() });
const cause = object({
  text: words,
  label: words,
  kind: v.exactOptional(v.string()),
  statements: v.exactOptional(list(object({ kind: v.string(), part: v.string(), text: words }), 10_000)),
  path: texts,
  overload: v.nullable(object({ part: name, factor: amount })),
  failedAt: v.exactOptional(amount),
});
const condition = object({
  kind: v.string(),
  part: v.string(),
  text: v.string(),
  settings: texts,
  from: amount,
  to: v.nullable(amount),
});
const expectedShare = object({
  text: v.string(),
  unit: v.picklist(headlineUnits),
  value: probability,
  count: whole,
  needed: whole,
  seeds: whole,
});
const fixFields = {
  text: v.string(),
  title: words,
  note: words,
  set: texts,
  failedShare: probability,
  recoversAfterMs: v.nullable(amount),
  writesRepeated: v.exactOptional(whole),
  writesUnpublished: v.exactOptional(whole),
  lostShares: v.tuple([probability, probability]),
  findings: v.exactOptional(list(finding, 10_000)),
};

/** The optional fields are missing in the results of 1.0.0. */
const spotSchema = object({
  id: v.string(),
  fault: v.picklist(allSingleFaults),
  kind: v.picklist(['node', 'leader', 'link', 'region', 'part']),
  target: v.string(),
  name: v.string(),
  alike: texts,
  parts: v.optional(texts, []),
  accepted: v.optional(v.boolean(), false),
  cause: v.optional(v.nullable(cause), null),
  reason: v.optional(v.nullable(v.string()), null),
  conditions: v.exactOptional(list(condition, 10_000)),
  alone: v.exactOptional(list(object({ target: v.string(), harmed: whole }), 10_000)),
  aloneForMs: v.exactOptional(amount),
  seed: whole,
  findings: v.optional(list(finding, 10_000), []),
  tested: v.optional(v.boolean(), true),
  forMs: v.exactOptional(amount),
  reactsAfterMs: v.exactOptional(amount),
  repeatedAt: v.exactOptional(texts),
  unpublishedAt: v.exactOptional(texts),
  saturated: v.exactOptional(v.string()),
  harmed: v.exactOptional(whole),
  handledAgain: v.exactOptional(whole),
  mendsItself: v.exactOptional(v.boolean()),
  writesRepeated: v.exactOptional(whole),
  writesUnpublished: v.exactOptional(whole),
  growingQueue: v.optional(v.nullable(v.string()), null),
  failedShare: probability,
  earlyShare: v.exactOptional(probability),
  delayP99Ms: v.nullable(amount),
  addedDelayMs: amount,
  recoversAfterMs: v.nullable(amount),
  untilMs: amount,
  outageMs: amount,
  groups: texts,
  missed: texts,
  breaksExpectation: v.exactOptional(v.boolean()),
  missedDuring: v.exactOptional(texts),
  shares: v.exactOptional(list(expectedShare, 10_000)),
  escapesExpectations: v.exactOptional(v.boolean()),
  violation: v.nullable(v.string()),
  loss: v.nullable(v.string()),
  events: v.string(),
  fixes: v.exactOptional(list(object({ ...fixFields, design: v.string(), diff: texts }), 100)),
  rejected: v.exactOptional(list(object({ ...fixFields, verdict: v.picklist(['worse', 'no-help', 'harms']) }), 1000)),
});

const schema = object({
  weakSpots: v.literal(1),
  ...shardFields,
  ...checkFields,
  total: whole,
  tried: whole,
  warnings: list(object({ code: name, text: v.string() }), 10_000),
  baseline: object({
    unit: v.picklist([...headlineUnits, 'time']),
    fromMs: amount,
    forMs: amount,
    offered: whole,
    delayP99Ms: v.nullable(amount),
    isLoadExtended: v.boolean(),
    isWarmed: v.optional(v.boolean(), false),
    eventsLeftOut: whole,
    outage: v.nullable(object({ state: v.picklist(outageStates), bottleneck: v.nullable(v.string()) })),
    missed: texts,
  }),
  spots: list(spotSchema, 100_000),
});

type Document = Readonly<Omit<v.InferOutput<typeof schema>, keyof WeakSpots | keyof typeof checkFields>>;
export type WeakSpotsResult = WeakSpots & Document & { readonly [field in 'expect' | 'gaps']?: readonly string[] };

/** @throws CommandError where a file is no result, or the results are not shards of one search */
export function mergeWeakSpots(files: readonly string[], terminal: Terminal): WeakSpotsResult {
  const results = files.map((file) => [file, readShard(file, schema, 'the result of weak-spots')] as const);
  const common = mergedShards(results, terminal, 'searches', [
    ['of', 'the scenario with its settings and faults'],
    ['seeds', 'the range of seeds'],
  ]);
  const all = results.map(([, result]) => result);
  return {
    ...all[0]!,
    ...common,
    tried: all.reduce((sum, { tried }) => sum + tried, 0),
    spots: rankSpots(all.flatMap(({ spots }) => spots)),
  };
}
