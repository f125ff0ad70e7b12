/** The answer to any change: the checks, the protocol's result, and what became of the work. */
import type { Effect } from '../../core/contract/effect.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { formatFigure, type AnswerSentence } from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findUnmetNeed } from '../runs/changed-settings.ts';
import { findEffect, isClear, isNotable } from '../runs/effect/effect.ts';
import { nameWork } from '../runs/effect/words.ts';
import { listFailedChecks } from '../runs/recorder.ts';
import { tellFixedServer, tellLostLeaders, tellResults, tellSender } from './result.ts';
import { readWork, type TwoRuns } from './two-runs.ts';
import { tellWork, type Told } from './work.ts';

const nothing: Told = { sentences: [], figures: [] };
/** The sentences that compare how much work is offered. */
const OF_AMOUNT: readonly unknown[] = ['answer.work.offered', 'answer.work.more', 'answer.work.fewer'];

function tellChecks({ broken: [broken], mended: [mended] }: Effect, runs: TwoRuns): AnswerSentence[] {
  if (broken !== undefined) return [{ key: 'answer.check.fails', args: { violation: broken } }];
  // A check that failed before the change belongs to an earlier action.
  const [failed] = listFailedChecks(runs.with.kernel, runs.from);
  const tell = (key: AnswerSentence['key'], violation?: string) => (violation ? [{ key, args: { violation } }] : []);
  return [...tell('answer.check.mended', mended), ...tell('answer.check.same', failed)];
}

/** Compares when a finite job's last message arrives in each run. Such a job has too few units for a mean delay. */
function tellEnd({ without, with: changed, until }: TwoRuns): Told {
  const usual = without.report(until).headline;
  const now = changed.report(until).headline;
  const before = usual.lastDoneAt;
  const after = now.lastDoneAt ?? 0;
  const { unit } = changed.kernel.folds.subject;
  if (!before || !isNotable(before, after)) return nothing;
  // A job that only the change lets finish had no end to compare with.
  if (usual.pending + usual.overdue > now.pending + now.overdue) return nothing;
  // A job that breaks off is no quicker.
  if (after < before && now.done < usual.done) {
    const early: AnswerSentence = { key: 'answer.ends-early', args: { now: now.done, before: usual.done } };
    return unit === 'packets' ? { ...nothing, sentences: [early] } : nothing;
  }
  // Periodic packets have no end.
  if (unit === 'packets' && changed.kernel.nextTime !== null) return nothing;
  const work = nameWork({ name: '', kind: 'headline', unit, isCallee: false }, []);
  const figure = { name: 'lastArrivalMs', without: before / MILLISECOND, with: after / MILLISECOND };
  const args = { now: formatFigure('Ms', figure.with), before: formatFigure('Ms', figure.without) };
  return {
    sentences: [{ key: 'answer.lastArrivalMs', args, words: { work } }],
    figures: [figure],
    harm: after > before ? 'waits' : undefined,
  };
}

/** What the change does to the work. For a finite job, that may be only when it ends. */
function tellCost(runs: TwoRuns, { findings }: Effect): Told {
  if (!runs.with.kernel.folds.subject.resultMetrics) return tellWork(runs, findings);
  // A finite job's outcome already covers its few units of work.
  if (runs.with.report(runs.until).headline.agreement) return tellEnd(runs);
  const work = tellWork(runs, findings);
  const end = tellEnd(runs);
  return work.figures.length === 0 && end !== nothing ? end : work;
}

const packetsSent = ({ world }: Kernel): number[] => world.nodes.map(({ sent }) => sent);

/** Says that a changed setting is ignored, if its protocol warns so and every node sends as many packets as before. */
function tellIgnored({ from, without, with: { kernel } }: TwoRuns): AnswerSentence | null {
  if (!isSameJson(packetsSent(kernel), packetsSent(without.kernel))) return null;
  const action = kernel.setup.interventions.findLast(({ at }) => at.time === from);
  const needs = action && findUnmetNeed(action, kernel.setup);
  return needs ? { key: 'answer.ignored', args: { needs } } : null;
}

export function tellDifferences(runs: TwoRuns): Told {
  const [without, changed] = readWork(runs);
  const ignored = tellIgnored(runs);
  if (ignored && isSameJson(without, changed)) return { sentences: [ignored], figures: [] };
  const effect = findEffect(without, changed);
  const cost = tellCost(runs, effect);
  const sender = tellSender(runs);
  const [group] = changed.groups;
  const { offered, done, failed } = runs.with.workSince(runs.until);
  const isIdle = group && cost.sentences.length + offered + done + failed === 0;
  // Nodes that seek agreement have a result without any work. Other results would seem to have been tried.
  const isUntried = isIdle && !runs.with.report(runs.until).headline.agreement;
  const isWorkChanged = cost.sentences.length > 0 && (effect.findings.some(isClear) || cost.harm === 'fails');
  const isOfAmount = OF_AMOUNT.includes(cost.sentences[0]?.key);
  // A stopped sender explains another amount of work, so it comes first, in place of the result.
  const results = sender && isOfAmount ? [sender] : tellResults(runs, isUntried || isWorkChanged);
  const fixed = isWorkChanged || cost.harm ? tellFixedServer(runs) : null;
  const told = [...tellChecks(effect, runs), ...results, tellLostLeaders(runs), fixed, ...cost.sentences, sender];
  const found = [...new Set(told)].filter((each) => each !== null);
  if (isIdle && (found.length === 0 || isUntried)) {
    found.push({ key: 'answer.work.idle', args: {}, words: { work: nameWork(group, []) } });
  }
  return { ...cost, sentences: found.length > 0 ? found : [{ key: 'answer.nothing', args: {} }] };
}
