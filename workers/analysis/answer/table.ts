/** The table under every general answer: the five counts, the delay, the outage and the harm to data, in both runs. */
import type { Finding, GroupCounts } from '../../core/contract/effect.ts';
import type { ComparedFigure } from '../../core/model/presentation/answer.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { unitOutcomes } from '../../core/model/work/counts.ts';
import { sumOutagesOnClock } from '../../core/model/work/outages.ts';
import { grouped, sum } from '../../core/util/list.ts';
import { isSameGroup } from '../runs/effect/effect.ts';
import { nameRow, nameUnit, nameWork } from '../runs/effect/words.ts';
import type { RunWatch } from './run-watch.ts';
import type { TwoRuns } from './two-runs.ts';

/** The metrics that count data that is lost, stale or written twice. */
const DATA_METRICS = [
  'writesRepeated',
  'writesUnpublished',
  'writesInOutbox',
  'messagesPublishedAgain',
  'stepsUndone',
  'stepsNotUndone',
  'staleReads',
  'messagesLost',
  'messagesSkipped',
  'deadLetters',
  'messagesHandledAgain',
  'messagesAgain',
  'outputsDuplicated',
];

const OUTAGE = { en: 'Outage', zh: '中断时长' };

const hasValue = (row: ComparedFigure): boolean => Boolean(row.without || row.with);

export function meanDelay(groups: readonly GroupCounts[]): number | null {
  const done = sum(groups.map(({ onTime, late }) => onTime + late));
  const total = sum(groups.map(({ onTime, late, delayMeanMs }) => (onTime + late) * (delayMeanMs ?? 0)));
  return done === 0 ? null : total / done;
}

/** One finding of each group, joined by unit. The calls that nobody waits for stay apart from the clients' requests. */
function groupByUnit(findings: readonly Finding[]): Finding[][] {
  const once = findings
    .filter((each) => findings.find(({ group }) => isSameGroup(group, each.group)) === each)
    .filter((each) => each.group.kind !== 'endpoint' && each.with.offered + each.without.offered > 0)
    .sort((a, b) => Number(b.group.kind === 'headline') - Number(a.group.kind === 'headline'));
  const byUnit = grouped(once, ({ group }) => (isAsync(group) ? group.name : group.unit));
  return [...byUnit.values()].map((each) => [...each]);
}

const isAsync = ({ kind, unit }: Finding['group']): boolean => kind === 'background' && unit === 'requests';

/** A row of a bad outcome is left out if neither run has any. Only the first unit's rows have plain names. */
function listWorkRows(findings: readonly Finding[]): ComparedFigure[] {
  return groupByUnit(findings).flatMap((alike, at) => {
    const { group } = alike[0]!;
    const work = isAsync(group) ? nameWork(group, findings) : nameUnit(group.unit);
    const prefix = at === 0 ? '' : `${isAsync(group) ? group.name : group.unit}.`;
    const row = (figure: Parameters<typeof nameRow>[0], read: (groups: GroupCounts[]) => number | null) => ({
      // `onTime` is a share in the other commands.
      name: prefix + (figure === 'onTime' ? 'doneInTime' : figure),
      label: nameRow(figure, work),
      without: read(alike.map((each) => each.without)),
      with: read(alike.map((each) => each.with)),
    });
    const [onTime, ...others] = unitOutcomes.map((outcome) =>
      row(outcome, (groups) => sum(groups.map((counts) => counts[outcome]))),
    );
    return [onTime!, ...[...others, row('delayMeanMs', meanDelay)].filter(hasValue)];
  });
}

/** What each of `DATA_METRICS` has counted since the change. A cluster's metric has the cluster's name before its own. */
function countData(run: RunWatch, until: Nanoseconds): number[] {
  const total = (metrics: RunWatch['metricsBefore'], metric: string): number =>
    sum(Object.entries(metrics).map(([name, count]) => (name.split('.').at(-1) === metric ? (count ?? 0) : 0)));
  const metrics = run.metrics(until);
  return DATA_METRICS.map((metric) => Math.max(0, total(metrics, metric) - total(run.metricsBefore, metric)));
}

export function listRows({ without, with: changed, from, until }: TwoRuns, findings: readonly Finding[]) {
  const outageOf = (run: RunWatch): number => sumOutagesOnClock(run.report(until).outages, from, until) / MILLISECOND;
  const outage = { name: 'outageMs', label: OUTAGE, without: outageOf(without), with: outageOf(changed) };
  const [usual, now] = [without, changed].map((run) => countData(run, until));
  const data = DATA_METRICS.map((name, at) => ({ name, without: usual![at]!, with: now![at]! }));
  return [...listWorkRows(findings), ...[outage, ...data].filter(hasValue)];
}
