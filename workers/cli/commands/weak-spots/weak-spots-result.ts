/** The result of a search for weak spots or of one shard: merging shards, and printing the result. */
import * as v from 'valibot';
import { rankSpots } from '../../../analysis/weak-spots/report/ranking.ts';
import { isFixable, listRows, type Row } from '../../../analysis/weak-spots/report/rows.ts';
import { Sentences } from '../../../analysis/weak-spots/report/sentences.ts';
import { lostShareOf } from '../../../analysis/weak-spots/report/shares.ts';
import { findingKinds, groupKinds } from '../../../core/contract/effect.ts';
import type { Fix, Spot, WeakSpots } from '../../../core/contract/weak-spots.ts';
import { allSingleFaults } from '../../../core/model/fault.ts';
import { headlineUnits } from '../../../core/model/headline.ts';
import { countOutcomes } from '../../../core/model/work/counts.ts';
import { outageStates } from '../../../core/model/work/state.ts';
import { amount, list, name, object, probability, whole } from '../../../io/text/validate.ts';
import type { Layout } from '../../system/layout.ts';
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
  path: texts,
  overload: v.nullable(object({ part: name, factor: amount })),
  failedAt: v.exactOptional(amount),
});
const fixFields = {
  text: v.string(),
  title: words,
  note: words,
  set: texts,
  failedShare: probability,
  recoversAfterMs: v.nullable(amount),
  writesRepeated: v.exactOptional(whole),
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
  seed: whole,
  findings: v.optional(list(finding, 10_000), []),
  tested: v.optional(v.boolean(), true),
  forMs: v.exactOptional(amount),
  reactsAfterMs: v.exactOptional(amount),
  repeatedAt: v.exactOptional(texts),
  saturated: v.exactOptional(v.string()),
  harmed: v.exactOptional(whole),
  handledAgain: v.exactOptional(whole),
  mendsItself: v.exactOptional(v.boolean()),
  writesRepeated: v.exactOptional(whole),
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

const USELESS_SHOWN = 4;

function describeFixes(spot: Spot, sentences: Sentences, { item, code }: Layout): string[] {
  const { fixes = [], rejected = [] } = spot;
  const told = (fix: Fix): string => `${fix.text}: ${sentences.gain(spot, fix)}. ${fix.note.en}`.trim();
  const withVerdict = (meant: string) => rejected.filter(({ verdict }) => verdict === meant);
  const smallest = withVerdict('no-help').sort((a, b) => a.set.length - b.set.length);
  const useless = fixes.length === 0 ? smallest.slice(0, USELESS_SHOWN).map(({ text }) => text) : [];
  const isUntried = spot.fixes && isFixable(spot) && fixes.length + rejected.length === 0;
  return [
    ...fixes.flatMap((fix) => [item(`Fix: ${told(fix)}`, 1), code(fix.diff, 'diff', 2)]),
    ...(isUntried ? [item('No fix was tried.', 1)] : []),
    ...(useless.length > 0 ? [item(`None of these helps: ${useless.join('; ')}.`, 1)] : []),
    ...withVerdict('harms')
      .slice(-1)
      .map((fix) => item(`Not offered: ${told(fix)}`, 1)),
    ...withVerdict('worse')
      .slice(0, 1)
      .map((fix) => item(`Makes it worse: ${told(fix)}`, 1)),
  ];
}

function describeRow({ worst, others }: Row, sentences: Sentences, layout: Layout): string[] {
  const brief = (each: Spot): string => {
    const figure = [
      each.failedShare > 0 && sentences.shares(each),
      each.failedShare > 0 && lostShareOf(worst) > 0 && lostShareOf(each) === 0 && 'no message is lost',
      each.writesRepeated && `writes made twice: ${each.writesRepeated}`,
      ...each.missed.filter((missed) => !worst.missed.includes(missed)).map((missed) => sentences.missed([missed])),
    ];
    return `${sentences.failure(each)} (${figure.filter(Boolean).join('; ') || sentences.effect(each)})`;
  };
  const details = [
    ...(worst.reason === null ? [] : [layout.item(`Why: ${worst.reason}`, 1)]),
    ...describeFixes(worst, sentences, layout),
    ...(others.length > 0 ? [layout.item(`Also: ${others.map(brief).join(', ')}`, 1)] : []),
  ];
  return [layout.item(`${sentences.failure(worst)}: ${sentences.effect(worst)}`, 0), ...details];
}

export function describeWeakSpots({ baseline, spots, tried, total }: WeakSpotsResult, layout: Layout): string {
  const sentences = new Sentences(baseline, 'en');
  const { line, item, code } = layout;
  const rows = listRows(spots);
  const repeat = (each: Spot): string => `${each.events}  # --seed ${each.seed} --until ${each.untilMs / 1000}s`;
  const names = (some: readonly Spot[]): string =>
    some.map((each) => sentences.failure(each) + (each.tested ? '' : ` (${sentences.effect(each)})`)).join(', ');
  const foldedLines = sentences.folded(spots).map(([heading, folded]) => item(`${heading}: ${names(folded)}`, 0));
  const faults = allSingleFaults.filter((fault) => spots.some((spot) => spot.fault === fault));
  const scope = faults.length > 0 ? [`Faults tried: ${faults.join(', ')}. The page uses --faults all,partition.`] : [];
  return [
    line(tried < total ? `Only ${tried} of ${total} failures were tried.` : sentences.verdict(spots)),
    rows.flatMap((row) => describeRow(row, sentences, layout)).join('') + foldedLines.join(''),
    [...scope, ...sentences.notes(spots)].map(line).join(''),
    rows.length > 0 &&
      line('To see a failure again, put its line in the place of the scenario’s events, and give "run" the options:') +
        code(rows.flatMap((row) => [row.worst, ...row.others]).map(repeat), 'yaml', 0),
  ]
    .filter(Boolean)
    .join('\n');
}
