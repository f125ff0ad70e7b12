/** The answer to any change: the checks, the protocol's result, its conditions, and the counts of the work. */
import type { Effect, Finding } from '../../core/contract/effect.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import {
  addedConditions,
  describeCondition,
  identifyCondition,
  type ConditionPeriod,
} from '../../core/model/condition.ts';
import {
  formatFigure,
  type AnswerSentence,
  type RunDifference,
  type Statement,
} from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { findRecovery } from '../../core/model/work/recovery.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findUnmetNeed } from '../runs/changed-settings.ts';
import { findEffect, isNotable } from '../runs/effect/effect.ts';
import { formatDelay, nameUnit } from '../runs/effect/words.ts';
import { listFailedChecks } from '../runs/recorder.ts';
import { listPartsHit } from './parting.ts';
import { stateAbout, describeFixedServer, describeLostLeaders, describeResults, describeSender } from './result.ts';
import type { RunWatch } from './run-watch.ts';
import { listRows } from './table.ts';
import { readWork, type TwoRuns } from './two-runs.ts';
import { describeSameWork, describeWork } from './work.ts';

const CONDITIONS_SHOWN = 3;

function describeChecks({ broken: [broken], mended: [mended] }: Effect, runs: TwoRuns): Statement[] {
  if (broken !== undefined) return [{ key: 'answer.check.fails', args: { violation: broken }, about: 'check' }];
  // A check that failed before the change belongs to an earlier action.
  const [failed] = listFailedChecks(runs.with.kernel, runs.from);
  const state = (key: AnswerSentence['key'], violation?: string) => (violation ? [{ key, args: { violation } }] : []);
  return [
    ...stateAbout('check', state('answer.check.mended', mended)),
    ...stateAbout('unchanged', state('answer.check.same', failed)),
  ];
}

/** The conditions that only the changed run has: of each kind at a part the last, and one of every kind first. */
export function listNewConditions(changed: readonly ConditionPeriod[], usual: readonly ConditionPeriod[]) {
  const added = addedConditions(changed, usual);
  const last = [...new Map(added.map((each) => [`${each.kind} ${each.part}`, each])).values()];
  // That a node is down only repeats the action.
  const others = last.filter(({ kind }) => kind !== 'down');
  const shown = others.length > 0 ? others : last;
  const isFirstOfKind = (each: ConditionPeriod): boolean => shown.find(({ kind }) => kind === each.kind) === each;
  return [...shown.filter(isFirstOfKind), ...shown.filter((each) => !isFirstOfKind(each))];
}

/** @param hitsSeveral the action hits several parts, whose table has the conditions if they are too many */
function describeConditions({ without, with: changed, until }: TwoRuns, hitsSeveral: boolean): AnswerSentence[] {
  const read = ({ kernel: { folds, world } }: RunWatch) => folds.conditions(world, until);
  const all = read(changed);
  const added = listNewConditions(all, read(without));
  if (hitsSeveral && added.length > CONDITIONS_SHOWN) return [];
  const sentences = added.slice(0, CONDITIONS_SHOWN).map((period): AnswerSentence => {
    const condition = { en: describeCondition(period, 'en'), zh: describeCondition(period, 'zh') };
    if (period.to === null) return { key: 'answer.condition', args: {}, words: { condition } };
    const same = all.filter((each) => identifyCondition(each) === identifyCondition(period));
    const time = formatDelay(same.reduce((sum, { from, to }) => sum + to! - from, 0));
    const key = same.length > 1 ? 'answer.condition.repeated' : 'answer.condition.over';
    return { key, args: { time }, words: { condition } };
  });
  const count = added.length - sentences.length;
  return count > 0 ? [...sentences, { key: 'answer.condition.more', args: { count } }] : sentences;
}

/** Compares when a finite job's last message arrives in each run. Such a job has too few units for a mean delay. */
function describeEnd({ without, with: changed, until }: TwoRuns): AnswerSentence[] {
  const { unit, resultMetrics } = changed.kernel.folds.subject;
  const usual = without.report(until).headline;
  const now = changed.report(until).headline;
  const before = usual.lastDoneAt;
  const after = now.lastDoneAt ?? 0;
  // A job that only the change lets finish had no end to compare with.
  const wasUnfinished = usual.pending + usual.overdue > now.pending + now.overdue;
  if (!resultMetrics || !before || !isNotable(before, after) || wasUnfinished) return [];
  // A job that breaks off is no quicker.
  if (after < before && now.done < usual.done) {
    return unit === 'packets' ? [{ key: 'answer.ends-early', args: { now: now.done, before: usual.done } }] : [];
  }
  // Periodic packets have no end.
  if (unit === 'packets' && changed.kernel.nextTime !== null) return [];
  const args = { now: formatFigure('Ms', after / MILLISECOND), before: formatFigure('Ms', before / MILLISECOND) };
  return [{ key: 'answer.lastArrivalMs', args, words: { work: nameUnit(unit) } }];
}

/** Says so if only the changed run ends in an outage. */
function describeOutage({ without, with: changed, from, until }: TwoRuns): AnswerSentence[] {
  const lasts = (run: RunWatch): boolean => findRecovery(run.report(until), from).isLasting;
  return lasts(changed) && !lasts(without) ? [{ key: 'answer.outage.lasts', args: { time: formatDelay(until) } }] : [];
}

const packetsSent = ({ world }: Kernel): number[] => world.nodes.map(({ sent }) => sent);

/** Says that a changed setting is ignored, if its protocol warns so and every node sends as many packets as before. */
function describeIgnored({ from, without, with: { kernel } }: TwoRuns): Statement | null {
  if (!isSameJson(packetsSent(kernel), packetsSent(without.kernel))) return null;
  const action = kernel.setup.interventions.findLast(({ at }) => at.time === from);
  const needs = action && findUnmetNeed(action, kernel.setup);
  return needs ? { key: 'answer.ignored', args: { needs }, about: 'setting' } : null;
}

/** The worst outcome of which the changed run has more. */
function findWorse(findings: readonly Finding[]): RunDifference['worse'] {
  const worse = (['failed', 'overdue', 'late'] as const).flatMap((outcome) =>
    findings.flatMap((each) => (each.with[outcome] > each.without[outcome] ? { outcome, unit: each.group.unit } : [])),
  );
  return worse[0];
}

export function describeDifferences(runs: TwoRuns): Pick<RunDifference, 'sentences' | 'figures' | 'worse'> {
  const [without, changed] = readWork(runs);
  const ignored = describeIgnored(runs);
  if (ignored && isSameJson(without, changed)) return { sentences: [ignored], figures: [] };
  const effect = findEffect(without, changed);
  const { findings } = effect;
  const counts = describeWork(findings);
  const figures = listRows(runs, findings);
  const work = counts.length > 0 ? stateAbout('work', counts) : stateAbout('result', describeEnd(runs));
  const isChanged = work.length > 0;
  const isIdle = findings.length > 0 && findings.every((each) => each.with.offered + each.without.offered === 0);
  // Nodes that seek agreement have a result without any work. Other results would seem to have been tried.
  const { agreement } = runs.with.report(runs.until).headline;
  const hitsSeveral = listPartsHit(runs.without.kernel.setup, runs.with.kernel.setup).length > 0;
  const results = describeResults(runs, !agreement && (counts.length > 0 || isIdle));
  // Before the counts, one part's result or one row of the table would be taken for the whole outcome.
  const isResult = ({ counter }: Statement): boolean =>
    counts.length === 0 || !(hitsSeveral || figures.some(({ name }) => name === counter));
  const sentences = [
    describeChecks(effect, runs),
    results.filter(isResult),
    stateAbout('result', [
      describeLostLeaders(runs),
      isChanged ? describeFixedServer(runs) : null,
      describeSender(runs),
    ]),
    stateAbout('condition', describeConditions(runs, hitsSeveral)),
    isChanged || (isIdle && agreement) ? work : stateAbout('work', describeSameWork(findings)),
    stateAbout('work', describeOutage(runs)),
  ].flat();
  return {
    sentences: sentences.length > 0 ? sentences : [{ key: 'answer.nothing', args: {}, about: 'unchanged' }],
    figures,
    worse: findWorse(findings),
  };
}
