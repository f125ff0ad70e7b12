/** Describes how two runs differ in protocol activity, cost and metrics. Independent of the protocol. */
import { leadersOf } from '../../core/kernel/folds.ts';
import type { HeadlineUnit, WorkSummary } from '../../core/model/headline.ts';
import {
  FIGURES_SHOWN,
  formatFigure,
  type AnswerSentence,
  type ComparedFigure,
  type RunDifference,
} from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { lookUp } from '../../core/util/names.ts';
import { tellRoutes } from './routes.ts';
import type { RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

/** A figure is worth a sentence, and is listed first, if it has changed by more than this factor. */
const NOTABLE = 1.1;

function tellChecks(runs: TwoRuns): AnswerSentence | null {
  const [before, after] = [runs.without.failedChecks(), runs.with.failedChecks()];
  const broken = after.find((check) => !before.includes(check));
  if (broken !== undefined) return { key: 'answer.check.fails', args: { violation: broken } };
  const mended = before.find((check) => !after.includes(check));
  return mended === undefined ? null : { key: 'answer.check.mended', args: { violation: mended } };
}

function tellLeader(runs: TwoRuns, before: NodeId | null, node: NodeId | null): AnswerSentence | null {
  if (node === before) return null;
  if (node === null) return { key: 'answer.leader.none', args: {} };
  if (before === null) return { key: 'answer.leader', args: { node } };
  return {
    key: leadersOf(runs.with.kernel.world).includes(before) ? 'answer.leader.two' : 'answer.leader.new',
    args: { node, before },
  };
}

function tellElected(before: readonly NodeId[], now: readonly NodeId[]): AnswerSentence | null {
  if (now.join() === before.join()) return null;
  if (now.length === 1) return { key: 'answer.leader', args: { node: now[0]! } };
  return now.length === 0
    ? { key: 'answer.leaders.none', args: {} }
    : { key: 'answer.leaders', args: { count: now.length } };
}

function tellAgreement(runs: TwoRuns): AnswerSentence | null {
  const [unchanged, changed] = [runs.without.report(runs.until).headline, runs.with.report(runs.until).headline];
  const [was, is] = [unchanged.agreement, changed.agreement];
  if (!is) return tellElected(unchanged.leaders ?? [], changed.leaders ?? []);
  if (was && was.on !== is.on) return null;
  const before = was?.value ?? null;
  if (is.on === 'leader') return tellLeader(runs, before, is.value);
  if (is.on === 'lock') return is.value === null && was?.value !== null ? { key: 'answer.lock.none', args: {} } : null;
  if (is.value === before) return null;
  if (is.value === null) return { key: 'answer.outcome.none', args: {} };
  return { key: before === null ? 'answer.outcome' : 'answer.outcome.new', args: { outcome: is.value, before } };
}

/** Compares the arrival time of a finite job's last message. */
function compareEnd({ without, with: changed, until }: TwoRuns): ComparedFigure {
  const endOf = (run: RunWatch): number | null => {
    const { lastDoneAt } = run.report(until).headline;
    return lastDoneAt === null ? null : lastDoneAt / MILLISECOND;
  };
  return { name: 'lastArrivalMs', without: endOf(without), with: endOf(changed) };
}

/** The work from the action on. `failed` includes the work that is overdue at the end. */
function compareWork(runs: TwoRuns): ComparedFigure[] {
  const { unit, resultMetrics } = runs.with.kernel.folds.subject;
  const [before, after] = [runs.without.workSince(runs.until), runs.with.workSince(runs.until)];
  const compare = (name: keyof WorkSummary): ComparedFigure => ({ name, without: before[name], with: after[name] });
  const isPackets = unit === 'packets';
  if (isPackets !== (runs.without.kernel.folds.subject.unit === 'packets')) return [];
  // A finite job's outcome already covers its few units of work.
  if (resultMetrics && runs.with.report(runs.until).headline.agreement) return [];
  // A protocol's control packets do not count as work.
  const failed = isPackets
    ? { name: 'lost', without: before.failed, with: after.failed }
    : { name: 'failed', without: before.failed + before.overdue, with: after.failed + after.overdue };
  if (resultMetrics) return [failed, ...(isPackets ? [] : [compare('done')]), compareEnd(runs)];
  return isPackets ? [failed] : [failed, compare('done'), compare('delayP50Ms'), compare('delayP99Ms')];
}

function isWorse({ name, without, with: now }: ComparedFigure): boolean {
  return Number(now) > Number(without) !== (name === 'done');
}

/** Whether a change is worth reporting. Any change in failures is. */
function isNotable({ name, without, with: now }: ComparedFigure): boolean {
  if (name === 'failed' || typeof without !== 'number' || typeof now !== 'number') return now !== without;
  return Math.max(now, without) > NOTABLE * Math.min(now, without);
}

function tellCost({ name, without, with: now }: ComparedFigure, unit: HeadlineUnit): AnswerSentence | null {
  if (name === 'lost' || typeof without !== 'number' || typeof now !== 'number') return null;
  const [direction, count] = [now > without ? 'more' : 'fewer', Math.abs(now - without)];
  if (name === 'failed') return { key: `answer.failed.${direction}.${unit}`, args: { count } };
  const args = { now: formatFigure(name, now), before: formatFigure(name, without) };
  return { key: `answer.${name}`, args };
}

/** The metrics of the highest protocol come first, and of those its key metric. */
function compareMetrics({ without, with: changed, from, until }: TwoRuns): ComparedFigure[] {
  const { subject, metrics } = changed.kernel.folds;
  const [before, after] = [without.figures(until), changed.figures(until)];
  const names = new Set(
    [subject.resultMetrics ?? [], subject.keyMetric ?? [], subject.idleMetrics, metrics.map(({ name }) => name)].flat(),
  );
  // A metric that starts anew with the action measures something else in the run without it.
  for (const metric of metrics) if (from > 0 && 'countedFrom' in metric) names.delete(metric.name);
  return [...names].flatMap((name) => {
    const [was, now] = [lookUp(before, name), lookUp(after, name)];
    return was === undefined || now === undefined ? [] : [{ name, without: was, with: now }];
  });
}

function differs({ name, without, with: now }: ComparedFigure): boolean {
  return (without === null ? null : formatFigure(name, without)) !== (now === null ? null : formatFigure(name, now));
}

/** Reports the nodes that are up at the end of both runs, but differ in role, badge or table. */
function tellNodes(runs: TwoRuns): AnswerSentence | null {
  const looksOf = (run: RunWatch) =>
    [...run.views()].flatMap(([node, views]) => {
      const look = JSON.stringify(views.map(({ role, badge, table, search }) => [role, badge, table, search?.nodes]));
      return views.length === 0 ? [] : [[node, look] as const];
    });
  const before = new Map(looksOf(runs.without));
  const nodes = looksOf(runs.with).flatMap(([node, look]) => ((before.get(node) ?? look) === look ? [] : [node]));
  return nodes.length === 0 ? null : { key: 'answer.nodes', args: { count: nodes.length, node: nodes[0]! } };
}

export function tellDifferences(runs: TwoRuns): Pick<RunDifference, 'sentences' | 'figures'> {
  const work = compareWork(runs);
  const changed = [...work, ...compareMetrics(runs)].filter(differs);
  const figures = [...new Set([...changed.filter(isNotable), ...changed])].slice(0, FIGURES_SHOWN);
  const { unit } = runs.with.kernel.folds.subject;
  const event = tellChecks(runs) ?? tellAgreement(runs) ?? tellRoutes(runs);
  // Fewer failures are no improvement if fewer requests succeed.
  const notable = work.filter(isNotable);
  const cost = [...notable.filter(isWorse), ...notable].flatMap((figure) => tellCost(figure, unit) ?? [])[0] ?? null;
  const sentences = [event, cost].filter((sentence) => sentence !== null);
  if (sentences.length > 0) return { sentences, figures };
  const hasWork = work.some(({ name, with: now }) => name === 'done' && now !== 0);
  if (figures.length > 0) {
    return { sentences: [{ key: hasWork ? 'answer.little' : 'answer.figures', args: {} }], figures };
  }
  return { sentences: [tellNodes(runs) ?? { key: 'answer.nothing', args: {} }], figures };
}
