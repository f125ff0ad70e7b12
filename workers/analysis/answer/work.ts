/** States the counts of the groups whose work differs between two runs. */
import type { Finding } from '../../core/contract/effect.ts';
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { countBad, type UnitOutcome } from '../../core/model/work/counts.ts';
import { grouped } from '../../core/util/list.ts';
import { isBeyondChance, isClear, isNotable } from '../runs/effect/effect.ts';
import { nameOutcome, nameUnit, nameWork } from '../runs/effect/words.ts';

const BAD = ['failed', 'late', 'overdue'] as const;

const format = (count: number): string => formatFigure('', count);

function joinCounts(en: readonly string[], zh: readonly string[]): InEachLanguage {
  return { en: [en.slice(0, -1).join(', '), en.at(-1)].filter(Boolean).join(' and '), zh: zh.join('、') };
}

/** Some units are under way at the end of any run. */
const differsInPending = ({ without: { pending: a }, with: { pending: b } }: Finding): boolean =>
  isBeyondChance(a - b, a + b);

const differsInCounts = (finding: Finding): boolean =>
  BAD.some((outcome) => finding.without[outcome] !== finding.with[outcome]) || differsInPending(finding);

/** `302 of 1,848 requests fail and 12 are late, instead of 20 and 3.` */
function describeCounts(finding: Finding, work: InEachLanguage): AnswerSentence {
  const { group, without, with: now } = finding;
  const outcomes: Exclude<UnitOutcome, 'onTime'>[] = BAD.filter((outcome) => without[outcome] + now[outcome] > 0);
  if ((differsInPending(finding) && now.pending > without.pending) || outcomes.length === 0) outcomes.push('pending');
  outcomes.sort((a, b) => Math.sign(now[b]) - Math.sign(now[a]));
  const stated = outcomes.map((outcome) => ({
    count: format(now[outcome]),
    verb: nameOutcome(group, outcome, now[outcome]),
  }));
  const all = format(now.offered);
  const counts = joinCounts(
    stated.map(({ count, verb }, at) => `${count} ${at === 0 ? `of ${all} ${work.en} ` : ''}${verb.en}`),
    stated.map(({ count, verb }, at) => `${at === 0 ? `${work.zh}共 ${all} 个，其中 ` : ''}${count} 个${verb.zh}`),
  );
  const usual = outcomes.map((outcome) => format(without[outcome]));
  const isNew = outcomes.every((outcome) => without[outcome] === 0);
  const form = !differsInCounts(finding) ? 'same' : isNew ? 'new' : 'other';
  return { key: `answer.counts.${form}`, args: {}, words: { counts, before: joinCounts(usual, usual) } };
}

function describeAmount({ without, with: now }: Finding, work: InEachLanguage): AnswerSentence {
  const args = { now: format(now.offered), before: format(without.offered) };
  return { key: 'answer.work.offered', args, words: { work } };
}

function describeDelay({ without, with: now }: Finding, work: InEachLanguage): AnswerSentence {
  const args = { now: formatFigure('Ms', now.delayMeanMs!), before: formatFigure('Ms', without.delayMeanMs!) };
  return { key: 'answer.work.delay', args, words: { work } };
}

const describeFinding = ({ kind }: Finding) =>
  kind === 'slower' ? describeDelay : kind === 'missing' ? describeAmount : describeCounts;

/** Among many units, a small difference is noise. A few units show any that a reader can see. */
function differsInDelay({ kind, without: { delayMeanMs: a }, with: { delayMeanMs: b } }: Finding): boolean {
  if (a === null || b === null) return false;
  return kind === 'not-tested' ? formatFigure('Ms', a) !== formatFigure('Ms', b) : isNotable(a, b);
}

/** Where chance may explain a difference, its figures are stated all the same: “not affected” would be false. */
function describeUnclear(finding: Finding) {
  if (differsInCounts(finding)) return describeCounts;
  if (isNotable(finding.without.offered, finding.with.offered)) return describeAmount;
  return differsInDelay(finding) ? describeDelay : null;
}

/** Where all was well without the change, chance explains no harm. */
const isNewHarm = (finding: Finding): boolean => countBad(finding.without) === 0 && countBad(finding.with) > 0;

const describeClear = (finding: Finding) => [
  isNewHarm(finding) ? describeCounts : null,
  isClear(finding) ? describeFinding(finding) : null,
];

/** The sentences about the groups that clearly differ, or else about those whose figures differ at all. */
export function describeWork(findings: readonly Finding[]): AnswerSentence[] {
  function describe(some: readonly Finding[], choose: (finding: Finding) => ReturnType<typeof describeUnclear>[]) {
    return [...grouped(some, ({ group }) => `${group.unit} ${group.name}`).values()].flatMap((ofGroup) => {
      const finding = ofGroup[0]!;
      const work = nameWork(finding.group, findings);
      return [...new Set(ofGroup.flatMap(choose))].flatMap((write) => write?.(finding, work) ?? []);
    });
  }
  // An endpoint's work is that of its clients.
  const own = findings.filter(({ group }) => group.kind !== 'endpoint');
  const attempts = [
    describe(own, describeClear),
    describe(findings, describeClear),
    describe(own, (finding) => [describeUnclear(finding)]),
  ];
  return attempts.find((sentences) => sentences.length > 0) ?? [];
}

/** The sentence for work that is the same in both runs; none for a run without groups. */
export function describeSameWork(findings: readonly Finding[]): AnswerSentence[] {
  const bad = findings.find((each) => countBad(each.with) > 0);
  if (bad) return [describeCounts(bad, nameWork(bad.group, findings))];
  const [first] = findings.toSorted(
    (a, b) => Number(b.group.kind === 'headline') - Number(a.group.kind === 'headline'),
  );
  if (!first) return [];
  const work = nameUnit(first.group.unit);
  if (findings.every((each) => each.with.offered === 0)) {
    return [{ key: 'answer.work.idle', args: {}, words: { work } }];
  }
  return [{ key: 'answer.work.unaffected', args: {}, words: { work: nameUnit(first.group.unit, 1) } }];
}
