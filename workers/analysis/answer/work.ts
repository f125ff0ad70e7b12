/** States the counts of the groups whose work differs between two runs. */
import type { Finding, GroupCounts } from '../../core/contract/effect.ts';
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import { countBad, type UnitOutcome } from '../../core/model/work/counts.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { grouped } from '../../core/util/list.ts';
import { isBeyondChance, isClear, isNotable } from '../runs/effect/effect.ts';
import { nameOutcome, nameUnit, nameWork } from '../runs/effect/words.ts';
import { meanDelay } from './table.ts';

const BAD = ['failed', 'late', 'overdue'] as const;

/** Of more groups than this that are alike, one sentence has the sum. */
const GROUPS_APART = 2;

/** Groups are alike if they are of one kind, and have the same bad outcomes. */
function isAlike(a: Finding, b: Finding): boolean {
  const sketch = ({ group, with: now }: Finding) => [{ ...group, name: '' }, BAD.filter((outcome) => now[outcome] > 0)];
  return isSameJson(sketch(a), sketch(b));
}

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

type Writer = (finding: Finding, work: InEachLanguage) => AnswerSentence;

const describeClear = (finding: Finding) => [
  isNewHarm(finding) ? describeCounts : null,
  isClear(finding) ? describeFinding(finding) : null,
];

/** Beside a clear difference, a group that is left out would seem unharmed, and a count would seem all of its harm. */
function describeHarmed({ without, with: now }: Finding) {
  if (countBad(now) <= countBad(without)) return [];
  return [describeCounts, isNotable(without.offered, now.offered) ? describeAmount : null];
}

/** One finding for the work of several groups. */
function joinFindings(findings: readonly Finding[]): Finding {
  const add = (counts: readonly GroupCounts[]): GroupCounts => {
    const total = (name: UnitOutcome | 'offered' | 'judged') => counts.reduce((sum, each) => sum + each[name], 0);
    const outcomes = {
      onTime: total('onTime'),
      late: total('late'),
      failed: total('failed'),
      overdue: total('overdue'),
      pending: total('pending'),
    };
    return { ...outcomes, offered: total('offered'), judged: total('judged'), delayMeanMs: meanDelay(counts) };
  };
  const [first] = findings;
  return {
    ...first!,
    group: { ...first!.group, name: findings.map(({ group }) => group.name).join(', ') },
    without: add(findings.map((each) => each.without)),
    with: add(findings.map((each) => each.with)),
  };
}

/** The sentences about the groups that clearly differ and those that are harmed, or else about those that differ at all. */
export function describeWork(findings: readonly Finding[]): AnswerSentence[] {
  function describe(some: readonly Finding[], choose: (finding: Finding) => (Writer | null)[]) {
    const shown = [...grouped(some, ({ group }) => `${group.unit} ${group.name}`).values()].flatMap((ofGroup) =>
      [...new Set(ofGroup.flatMap(choose))].flatMap((write) => (write ? { write, finding: ofGroup[0]! } : [])),
    );
    return shown.flatMap(({ write, finding }) => {
      const alike = shown.flatMap((each) =>
        each.write === write && isAlike(each.finding, finding) ? each.finding : [],
      );
      if (alike.length > GROUPS_APART && alike[0] !== finding) return [];
      const whole = alike.length > GROUPS_APART ? joinFindings(alike) : finding;
      return write(whole, nameWork(whole.group, findings));
    });
  }
  // An endpoint's work is that of its clients.
  const own = findings.filter(({ group }) => group.kind !== 'endpoint');
  const clear = [own, findings].find((some) => some.flatMap(describeClear).some(Boolean));
  if (!clear) return describe(own, (finding) => [describeUnclear(finding)]);
  return describe(clear, (finding) => [...describeClear(finding), ...describeHarmed(finding)]);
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
