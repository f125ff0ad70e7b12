/** Tells the weightiest finding about the work of two runs, with its figures. */
import type { Finding, GroupCounts } from '../../core/contract/effect.ts';
import { percentile } from '../../core/model/histogram.ts';
import {
  FIGURES_SHOWN,
  formatFigure,
  type AnswerSentence,
  type ComparedFigure,
  type RunDifference,
} from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import { countBad, FEW_UNITS, findGroup, isClear, isNotable, isSameGroup, isUnserved } from '../runs/effect/effect.ts';
import { noUnits } from '../runs/effect/units.ts';
import { countHarmed, formatTime, nameHarm, nameWork } from '../runs/effect/words.ts';
import { tellRecovery } from './recovery.ts';
import { readWork, type TwoRuns } from './two-runs.ts';

export type Told = Pick<RunDifference, 'sentences' | 'figures'>;

const formatCount = (count: number): string => formatFigure('', count);

const countInTime = (counts: GroupCounts): number => counts.judged - countBad(counts);

const countPending = ({ offered, judged }: GroupCounts): number => offered - judged;

/** @param isStalled an outage or a long wait is told too, so the counts stand without a verdict */
function sentenceOf(finding: Finding, isStalled: boolean): AnswerSentence {
  const { kind, size, without, with: changed } = finding;
  if (without.offered + changed.offered === 0) return { key: 'answer.work.idle', args: {} };
  if (kind === 'slower') {
    const args = { now: formatFigure('Ms', changed.delayMeanMs!), before: formatFigure('Ms', without.delayMeanMs!) };
    return { key: 'answer.work.delay', args };
  }
  // A group may hold nothing but failures, such as the messages that a broker cannot route.
  if (changed.offered === 0 && without.failed > 0 && without.failed === without.judged) {
    return { key: 'answer.work.gone', args: { before: formatCount(without.failed) } };
  }
  // The totals of the other sentences leave out pending work, so a second total would contradict them.
  if (kind === 'missing' && without.offered > 0 && changed.offered > 0) {
    const percent = formatCount((100 * Math.abs(changed.offered - without.offered)) / without.offered);
    return { key: size > 0 ? 'answer.work.fewer' : 'answer.work.more', args: { percent } };
  }
  if (kind === 'missing' || changed.offered === 0) {
    return {
      key: 'answer.work.offered',
      args: { now: formatCount(changed.offered), before: formatCount(without.offered) },
    };
  }
  return tellCounts(finding, isStalled);
}

function tellCounts(finding: Finding, isStalled: boolean): AnswerSentence {
  const { kind, size, without, with: changed } = finding;
  // Before its deadline, stalled work is in none of the counts below.
  if (isStalled && countBad(without) + countBad(changed) === 0 && countPending(changed) > countPending(without)) {
    const args = { now: formatCount(countPending(changed)), before: formatCount(countPending(without)) };
    return { key: 'answer.work.pending', args };
  }
  const args = {
    now: formatCount(countHarmed(finding, 'with')),
    all: formatCount(changed.judged),
    before: formatCount(countHarmed(finding, 'without')),
    allBefore: formatCount(without.judged),
  };
  const isNew = countBad(without) === 0 && countBad(changed) > 0;
  const hasVerdict = !isStalled && !(isNew && kind === 'none');
  if (kind === 'none' || kind === 'not-tested') return { key: `answer.work.${hasVerdict ? kind : 'counts'}`, args };
  return { key: size > 0 ? 'answer.work.worse' : 'answer.work.better', args };
}

/** The weightiest finding. With it comes a harm to the clients or beside a gain, or the group's other finding. */
function chooseClear([first, ...others]: readonly Finding[]): Finding[] {
  if (!first) return [];
  const isHidden = ({ size, group }: Finding): boolean =>
    size > 0 && (first.size < 0 || (first.group.kind === 'background' && group.kind === 'headline'));
  const second = others.find((other) => isHidden(other) || isSameGroup(first.group, other.group));
  if (!second) return [first];
  // Clients that are stuck or dead have one bad unit each, and the news is that they send no more.
  return second.kind === 'missing' && second.size > 0.5 ? [second, first] : [first, second];
}

/** Failures that only the changed run has come before a gain, however few they are. They alone may make the rest seem quicker. */
function withNewFailures(told: readonly Finding[], findings: readonly Finding[]): readonly Finding[] {
  const failing = findings.find(({ without, with: changed }) => without.failed === 0 && changed.failed > 0);
  if (!failing || told[0]!.size > 0 || told.some(isUnserved)) return told;
  const size = failing.with.failed / failing.with.judged;
  return [{ ...failing, kind: 'lost', size }, ...told.filter((each) => each.size > 0 || each.kind !== 'slower')];
}

/** The group whose count of bad units has changed most. If none has, one that was tested and one that was not. */
function chooseUnclear(findings: readonly Finding[]): Finding[] {
  const change = (finding: Finding): number => Math.abs(countBad(finding.with) - countBad(finding.without));
  const shift = (finding: Finding): number => Math.abs(finding.with.offered - finding.without.offered);
  const sorted = findings.toSorted((a, b) => change(b) - change(a) || shift(b) - shift(a));
  if (sorted.some(change)) return sorted.slice(0, 1);
  return ['none', 'not-tested'].flatMap((kind) => sorted.find((finding) => finding.kind === kind) ?? []);
}

/** The mean delays differ notably, but not beyond chance: the change may be real, and the run too short. */
function hasUnclearDelay({ size, without: { delayMeanMs: before }, with: { delayMeanMs: now } }: Finding): boolean {
  return size === 0 && !!before && !!now && isNotable(before, now);
}

/** The delay of the few units that get through an outage says nothing, so no mean stands beside bad work. */
function listFigures(finding: Finding): ComparedFigure[] {
  const { kind, without, with: now } = finding;
  const delay = { name: 'delayMeanMs', without: without.delayMeanMs, with: now.delayMeanMs };
  const counts = [
    { name: 'failed', without: without.failed, with: now.failed },
    { name: 'late', without: without.late, with: now.late },
    // Only a sentence about late work names the deadline.
    {
      name: without.late + now.late > 0 ? 'doneInTime' : 'done',
      without: countInTime(without),
      with: countInTime(now),
    },
  ];
  const changed = counts.filter((figure) => figure.without !== figure.with);
  const showsDelay = kind === 'slower' || hasUnclearDelay(finding);
  return [...(showsDelay ? [delay] : []), ...changed].slice(0, FIGURES_SHOWN);
}

/** The groups whose work goes bad besides those that are told. An endpoint's work is that of its clients. */
function tellOthers(told: readonly Finding[], findings: readonly Finding[]): AnswerSentence[] {
  const groups = findings
    .filter((each) => isUnserved(each) && each.group.kind !== 'endpoint' && !told.includes(each))
    .flatMap(({ group }) => group.name || []);
  return groups.length === 0 ? [] : [{ key: 'answer.work.others', args: { groups } }];
}

/** More or less work, of which nothing else was found, is served as well as before. */
function withVerdict(told: readonly Finding[]): readonly Finding[] {
  const [only, second] = told;
  const isServedAlike =
    only?.kind === 'missing' && !second && Math.min(only.without.judged, only.with.judged) >= FEW_UNITS;
  return isServedAlike ? [only, { ...only, kind: 'none' }] : told;
}

/** A client that waits before it sends again has one late unit in an outage, too few for a finding. */
function tellLongestWait(runs: TwoRuns, findings: readonly Finding[]): AnswerSentence[] {
  const records = readWork(runs);
  const sentences = findings.flatMap(({ group }): AnswerSentence[] => {
    const [before = 0, now = 0] = records.map((record) => {
      const { delays, waiting } = findGroup(record, group)?.units ?? noUnits;
      return Math.max(delays.max, percentile(waiting, 100) ?? 0);
    });
    if (before === 0 || now <= Math.max(DEADLINE_MIN, 2 * before)) return [];
    const args = { now: formatTime(now / MILLISECOND), before: formatTime(before / MILLISECOND) };
    return [{ key: 'answer.work.longest', args, words: { work: nameWork(group, findings) } }];
  });
  return sentences.slice(0, 1);
}

/** Work that is done late is as bad as work that still waits, so a repair that frees it is no finding. */
function tellFreed(runs: TwoRuns, finding: Finding): AnswerSentence | null {
  if (isClear(finding)) return null;
  const [before = noUnits, now = noUnits] = readWork(runs).map((record) => findGroup(record, finding.group)?.units);
  if (before.overdue === 0 || now.overdue > 0 || now.failed > before.failed) return null;
  return {
    key: 'answer.work.pending',
    args: { now: formatCount(now.waiting.count), before: formatCount(before.waiting.count) },
  };
}

export function tellWork(runs: TwoRuns, findings: readonly Finding[]): Told {
  const told = findings.some(isClear)
    ? withVerdict(withNewFailures(chooseClear(findings.filter(isClear)), findings))
    : chooseUnclear(findings);
  const stall = [...(told.some(isUnserved) ? [] : tellLongestWait(runs, findings)), ...tellRecovery(runs, findings)];
  const sentences = told.map((finding) => ({
    ...(tellFreed(runs, finding) ?? sentenceOf(finding, stall.length > 0)),
    words: { work: nameWork(finding.group, findings), harm: nameHarm(finding) },
  }));
  const mayBeChance = sentences[0]?.key === 'answer.work.none' && hasUnclearDelay(told[0]!);
  const doubt: AnswerSentence[] = mayBeChance ? [{ key: 'answer.work.chance', args: {} }] : [];
  return {
    sentences: [...sentences, ...doubt, ...stall, ...tellOthers(told, findings)],
    figures: told[0] ? listFigures(told[0]) : [],
  };
}
