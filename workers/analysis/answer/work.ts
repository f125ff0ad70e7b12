/** Tells the weightiest finding about the work of two runs, with its figures. */
import type { Finding, GroupCounts } from '../../core/contract/effect.ts';
import {
  FIGURES_SHOWN,
  formatFigure,
  type AnswerSentence,
  type ComparedFigure,
  type RunDifference,
} from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { countBad, isClear, isSameGroup } from '../runs/effect/effect.ts';
import { countHarmed, nameHarm, nameWork } from '../runs/effect/words.ts';
import { outagesSince, recoveredAt } from '../runs/recovery.ts';
import type { TwoRuns } from './two-runs.ts';

export type Told = Pick<RunDifference, 'sentences' | 'figures'>;

const formatCount = (count: number): string => formatFigure('', count);

const countInTime = (counts: GroupCounts): number => counts.judged - countBad(counts);

function sentenceOf(finding: Finding): AnswerSentence {
  const { kind, size, without, with: changed } = finding;
  if (without.offered + changed.offered === 0) return { key: 'answer.work.idle', args: {} };
  if (kind === 'slower') {
    const args = { now: formatFigure('Ms', changed.delayMeanMs!), before: formatFigure('Ms', without.delayMeanMs!) };
    return { key: 'answer.work.delay', args };
  }
  if (kind === 'missing') {
    return {
      key: 'answer.work.offered',
      args: { now: formatCount(changed.offered), before: formatCount(without.offered) },
    };
  }
  const args = {
    now: formatCount(countHarmed(finding, 'with')),
    all: formatCount(changed.judged),
    before: formatCount(countHarmed(finding, 'without')),
    allBefore: formatCount(without.judged),
  };
  if (kind === 'none' || kind === 'not-tested') return { key: `answer.work.${kind}`, args };
  return { key: size > 0 ? 'answer.work.worse' : 'answer.work.better', args };
}

/** The weightiest finding, and with it a harm that a gain would hide, or the other finding about the same group. */
function chooseClear([first, ...others]: readonly Finding[]): Finding[] {
  if (!first) return [];
  const isHarmBesideGain = ({ size }: Finding): boolean => first.size < 0 && size > 0;
  const second = others.find((other) => isHarmBesideGain(other) || isSameGroup(first.group, other.group));
  if (!second) return [first];
  // Clients that are stuck or dead have one bad unit each, and the news is that they send no more.
  return second.kind === 'missing' && second.size > 0.5 ? [second, first] : [first, second];
}

/** The group whose count of bad units has changed most. If none has, the largest group, and one that was not tested. */
function chooseUnclear(findings: readonly Finding[]): Finding[] {
  const change = (finding: Finding): number => Math.abs(countBad(finding.with) - countBad(finding.without));
  const sorted = findings.toSorted((a, b) => change(b) - change(a) || b.without.offered - a.without.offered);
  if (sorted.some(change)) return sorted.slice(0, 1);
  return ['none', 'not-tested'].flatMap((kind) => sorted.find((finding) => finding.kind === kind) ?? []);
}

/** The delay of the few units that get through an outage says nothing, so a mean stands only where it is the finding. */
function listFigures({ kind, without, with: now }: Finding): ComparedFigure[] {
  const delay = { name: 'delayMeanMs', without: without.delayMeanMs, with: now.delayMeanMs };
  const counts = [
    { name: 'failed', without: without.failed, with: now.failed },
    { name: 'late', without: without.late, with: now.late },
    { name: 'done', without: countInTime(without), with: countInTime(now) },
  ];
  const changed = counts.filter((figure) => figure.without !== figure.with);
  return [...(kind === 'slower' ? [delay] : []), ...changed].slice(0, FIGURES_SHOWN);
}

/** The end of an outage that only the changed run has. */
function tellOutage({ without, with: changed, from, until }: TwoRuns): AnswerSentence[] {
  const report = changed.report(until);
  const outages = outagesSince(report, from);
  if (outages.length === 0 || outagesSince(without.report(until), from).length > 0) return [];
  const end = recoveredAt(changed.kernel, report, from);
  const args = { time: formatFigure('Ms', (Math.min(end, until) - outages[0]!.from) / MILLISECOND) };
  if (end < Infinity) return [{ key: 'answer.outage.ends', args }];
  return outages.at(-1)!.to === null ? [{ key: 'answer.outage.lasts', args }] : [];
}

export function tellWork(runs: TwoRuns, findings: readonly Finding[]): Told {
  const told = findings.some(isClear) ? chooseClear(findings.filter(isClear)) : chooseUnclear(findings);
  const sentences = told.map((finding) => ({
    ...sentenceOf(finding),
    words: { work: nameWork(finding.group, findings), harm: nameHarm(finding) },
  }));
  return { sentences: [...sentences, ...tellOutage(runs)], figures: told[0] ? listFigures(told[0]) : [] };
}
