/** What went wrong in a run. Each line states recorded events or a counter, and none names a cause. */
import type { Kernel } from '../../../core/kernel/kernel.ts';
import { describeCondition, type ConditionPeriod } from '../../../core/model/condition.ts';
import { type RunOutage, type WorkReport } from '../../../core/model/headline.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Place, SystemLoad } from '../../../core/model/presentation/system.ts';
import { onClock, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { grouped } from '../../../core/util/list.ts';
import { writeLoad } from '../../../protocols/systems/service/load/words.ts';
import type { Writes } from '../../../protocols/systems/service/measuring/repeated-writes.ts';
import { listNotUndone, type Sagas } from '../../../protocols/systems/service/measuring/sagas.ts';
import { listUnpublishing, type DualWrites } from '../../../protocols/systems/service/measuring/unpublished-writes.ts';

/** Rounds for display; `--json` has every digit. */
export function rounded(value: number | string | null): string {
  return typeof value === 'number' ? String(Math.round(value * 1000) / 1000) : (value ?? '–');
}

export const seconds = (time: Nanoseconds): string => `${rounded(onClock(time) / SECOND)} s`;

const NAMED_MAX = 6;

function listSome(items: readonly string[], maximum = NAMED_MAX): string {
  const rest = items.length - maximum;
  return rest > 0 ? `${items.slice(0, maximum).join(', ')} and ${rest} more` : items.join(', ');
}

const targetOf = (action: Intervention): string[] =>
  ['node' in action ? action.node : 'link' in action ? action.link : null].filter((name) => typeof name === 'string');

/** All that was done of one kind at one instant, such as the crashes of a region's nodes. */
function actionText({ kind }: Intervention, time: Nanoseconds, { setup }: Kernel): string {
  const together = setup.interventions.filter((each) => each.at.time === time && each.do.kind === kind);
  const targets = together.flatMap((each) => targetOf(each.do));
  const regions = grouped(setup.scenario.topology.nodes, ({ region }) => region);
  const [region] =
    [...regions].find(
      ([, nodes]) => nodes.length === targets.length && nodes.every(({ id }) => targets.includes(id)),
    ) ?? [];
  return `${kind} ${region && targets.length > 1 ? `region ${region}` : listSome(targets, 3)}`.trimEnd();
}

export function outageLine(outage: RunOutage, kernel: Kernel, report: WorkReport): string {
  const { from, to, failed, late, overdue, cause, groups } = outage;
  const span =
    to === null
      ? `from ${seconds(from)} to the end`
      : `from ${seconds(from)} to ${seconds(to)} (${seconds(onClock(to) - onClock(from))})`;
  const before = kernel.setup.interventions.find(({ id }) => id === cause?.id);
  const after = before ? `, after ${actionText(before.do, before.at.time, kernel)} at ${seconds(before.at.time)}` : '';
  const unanswered = overdue > 0 ? `, ${overdue} overdue` : '';
  const harm = `${failed} failed, ${late} late${unanswered}`;
  const { agreement } = report.headline;
  const blocked = agreement && (agreement.on === 'lock' ? 'no running client held the lock' : 'no leader');
  const counts = failed + late + overdue === 0 ? (blocked ?? harm) : harm;
  return `Outage ${span}${after}: ${counts}${groups.length > 0 ? ` (${listSome(groups, groups.length > 2 ? 1 : 2)})` : ''}.`;
}

export function stoppedLines({ worldView }: Kernel): string[] {
  const down = worldView.nodes.filter((node) => !worldView.isUp(node));
  const paused = worldView.nodes.filter((node) => worldView.isPaused(node));
  const isCut = ({ id, ends }: (typeof worldView.links)[number]): boolean =>
    ends.every((end) => worldView.isUp(end)) && ends.some((end) => !worldView.isLinkUsable(id, end));
  const lists = { Down: down, Paused: paused, Cut: worldView.links.filter(isCut).map(({ id }) => id) };
  return Object.entries(lists).flatMap(([state, names]) =>
    names.length > 0 ? `${state} at the end: ${listSome(names)}.` : [],
  );
}

/** One line for all periods of a condition. */
export function conditionLines(conditions: readonly ConditionPeriod[], end: Nanoseconds): string[] {
  return [...grouped(conditions, (condition) => describeCondition(condition, 'en'))].map(([text, periods]) => {
    const [{ from }, { to }] = [periods[0]!, periods.at(-1)!];
    const span = `from ${seconds(from)} to ${to === null ? 'the end' : seconds(to)}`;
    if (periods.every((period) => period.from === from)) return `${text} (${span}).`;
    const sum = periods.reduce((total, period) => total + (period.to ?? end) - period.from, 0);
    return `${text} (${periods.length} times ${span}, ${seconds(sum)} in all).`;
  });
}

/** Waiting below this is sampled too seldom to be a figure. */
const WAITED_MIN = SECOND;

export function placeLines({ places, warning }: SystemLoad): string[] {
  const nameOf = ({ name, kind }: Place): string => (kind === 'link' ? `the link ${name}` : name);
  const failing = places.filter(({ failed }) => failed > 0).sort((a, b) => b.failed - a.failed);
  const waiting = places.filter(({ waited }) => waited >= WAITED_MIN).sort((a, b) => b.waited - a.waited);
  const failed = failing.map((place) => `${place.failed} at ${nameOf(place)}`);
  const waited = waiting.map((place) => `${Math.round(place.waited / SECOND)} s for ${nameOf(place)}`);
  return [
    ...(failed.length > 0 ? [`Failed: ${listSome(failed, 4)}.`] : []),
    ...(waited.length > 0 ? [`Waited, all requests together: ${listSome(waited, 4)}.`] : []),
    ...(warning ? [`${writeLoad(warning).en}.`] : []),
  ];
}

const dataMetrics = {
  messagesLost: 'messages lost',
  messagesSkipped: 'messages skipped after an error',
  deadLetters: 'dead letters',
  messagesHandledAgain: 'messages handled again',
  writesRepeated: 'writes made twice',
  writesUnpublished: 'writes stored and never published',
  writesInOutbox: 'writes left waiting in an outbox',
  messagesPublishedAgain: 'messages published again',
  stepsUndone: 'steps undone',
  stepsNotUndone: 'steps not undone',
  staleReads: 'stale reads',
};

/** The parts that a metric has counted at, if it knows them. */
function listCountedParts(name: string, { folds, world, worldView }: Kernel): readonly string[] | undefined {
  if (name === 'writesRepeated') return (folds.metricFold(world, name) as Writes).parts;
  if (name === 'writesUnpublished') return listUnpublishing(folds.metricFold(world, name) as DualWrites, worldView);
  if (name === 'stepsNotUndone') return [...new Set(listNotUndone(folds.metricFold(world, name) as Sagas, worldView))];
  return undefined;
}

/** Data that was lost, stale or written twice. A cluster's metric has the cluster's name before its own. */
export function dataLines(metrics: { readonly [name: string]: number | null }, kernel: Kernel): string[] {
  const counts = Object.entries(dataMetrics).flatMap(([metric, words]) =>
    Object.entries(metrics).flatMap(([name, count]) => {
      if (!count || name.split('.').at(-1) !== metric) return [];
      const cluster = name.slice(0, -metric.length - 1);
      const parts = listCountedParts(name, kernel) ?? [cluster];
      return `${count} ${words}${parts[0] ? ` at ${listSome(parts, 3)}` : ''}`;
    }),
  );
  return counts.length > 0 ? [`Data: ${counts.join('; ')}.`] : [];
}
