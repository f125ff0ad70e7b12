/**
 * The one rule for what a change has done, from the records of the run without it and the run with it.
 *
 * 1. Each group is judged alone.
 * 2. A unit is bad if it fails or is late.
 * 3. The effect is the change of the bad share, or else of the mean delay, and beside it that of the number of units.
 *    A change counts only beyond chance.
 * 4. A broken check weighs most. The findings follow in the order of `findingKinds`, improvements too.
 * 5. A group with few units and no finding is not tested.
 */
import {
  findingKinds,
  groupKinds,
  type Effect,
  type Finding,
  type GroupCounts,
  type GroupRecord,
  type RunRecord,
  type UnitsRecord,
  type WorkGroup,
} from '../../../core/contract/effect.ts';
import { countAbove } from '../../../core/model/histogram.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { countBad, countOutcomes } from '../../../core/model/work/counts.ts';
import { meanDelayMs } from '../../../core/model/work/delays.ts';
import { countJudged } from '../../../core/model/work/measure.ts';
import { addUnits, noUnits, varianceOfMean } from './units.ts';

/** Chance explains a difference of up to this many standard errors. */
const CHANCE = 2.5;
/** A time must also change by this factor. */
const NOTABLE = 1.1;
/** With fewer units, finding nothing says nothing. */
export const FEW_UNITS = 20;

type Pair<Each> = readonly [without: Each, changed: Each];

/** A variance of NaN means that there is nothing to compare. */
export const isBeyondChance = (difference: number, variance: number): boolean =>
  Math.abs(difference) > CHANCE * Math.sqrt(variance);

export const isNotable = (a: number, b: number): boolean => Math.max(a, b) > NOTABLE * Math.min(a, b);

export const badShareOf = (counts: GroupCounts): number => countBad(counts) / Math.max(1, counts.judged);

/** No user learns of the failure of a message or an async call. */
export function isUnawaited({ kind, unit }: WorkGroup): boolean {
  return kind === 'background' || unit === 'messages' || unit === 'deliveries';
}

export const losesFailed = (group: WorkGroup): boolean => isUnawaited(group) && !group.hasDeadLetters;

/** A group's counts under a deadline. If that is shorter than the group's own, its late units are counted anew. */
export function countUnits(
  { units, overdueAfter }: Pick<GroupRecord, 'units' | 'overdueAfter'>,
  deadline: Nanoseconds,
): GroupCounts {
  const { offered, delays, waiting } = units;
  const { late, overdue } =
    deadline < overdueAfter
      ? {
          late: countAbove(delays.histogram, deadline),
          overdue: Math.max(units.overdue, countAbove(waiting, deadline)),
        }
      : units;
  const totals = { ...units, late, overdue, pending: units.pending + units.overdue - overdue };
  return { offered, judged: countJudged(totals), ...countOutcomes(totals), delayMeanMs: meanDelayMs(delays) };
}

/** A group that only the change has brought is compared with as many good units. */
export function riseOfShare([a, b]: Pair<GroupCounts>, count: (counts: GroupCounts) => number): number {
  const before = a.judged || b.judged;
  const pooled = (count(a) + count(b)) / (before + b.judged);
  const rise = count(b) / b.judged - count(a) / before;
  return isBeyondChance(rise, pooled * (1 - pooled) * (1 / before + 1 / b.judged)) ? rise : 0;
}

/** The share of the units that are not even offered, as by users who are stuck, or by a dead producer. */
export function missingShare([{ offered: a }, { offered: b }]: Pair<GroupCounts>): number {
  return isBeyondChance(a - b, a + b) ? (a - b) / Math.max(a, b) : 0;
}

const meanWithWaiting = ({ delays, done, waiting, waitingSum }: UnitsRecord): Nanoseconds =>
  (delays.sum + waitingSum) / (done + waiting.count);

/** A few delays may agree by chance, so their scatter is pooled with that of the other run. */
function varianceOfDifference([a, b]: Pair<UnitsRecord>): number {
  const ratio = Math.min(a.done, b.done) < FEW_UNITS ? a.done / b.done : 1;
  return varianceOfMean(a) * ratio + varianceOfMean(b) / ratio;
}

/** The change of the mean delay in ms. It is 0 if the units that still wait would reverse it. */
function riseOfDelay([a, b]: Pair<UnitsRecord>): number {
  const before = a.delays.sum / a.done;
  const after = b.delays.sum / b.done;
  const isReal = isNotable(before, after) && isBeyondChance(after - before, varianceOfDifference([a, b]));
  const isReversed = (after - before) * (meanWithWaiting(b) - meanWithWaiting(a)) < 0;
  return isReal && !isReversed ? (after - before) / MILLISECOND : 0;
}

function judgeGroup(group: WorkGroup, [a, b]: Pair<GroupRecord>): Finding[] {
  const deadline = Math.min(a.overdueAfter, b.overdueAfter);
  const counts = [countUnits(a, deadline), countUnits(b, deadline)] as const;
  const hasBacklog = [a, b].some(({ units }) => units.overdue > countAbove(units.waiting, deadline));
  const found = (kind: Finding['kind'], size = 0): Finding => ({
    kind,
    group,
    size,
    lateAfterMs: deadline / MILLISECOND,
    ...(hasBacklog && { hasBacklog }),
    without: counts[0],
    with: counts[1],
  });
  const riseOfLoss = losesFailed(group) ? riseOfShare(counts, ({ failed }) => failed) : 0;
  // Work that is stuck is not lost either, so fewer losses are a gain only if more is done.
  const lost = b.units.done > a.units.done ? riseOfLoss : Math.max(0, riseOfLoss);
  const unserved = riseOfShare(counts, countBad);
  const isLasting = unserved > 0 ? b.isInOutage : a.isInOutage;
  const delay = lost === 0 && unserved === 0 ? riseOfDelay([a.units, b.units]) : 0;
  // Where more units are bad or stuck, the rest may seem quicker.
  const mayHideWaits = countBad(counts[1]) > countBad(counts[0]) || b.units.overdue > a.units.overdue;
  const clear = [
    found('lost', lost),
    // More work may be lost although less is bad, as when a restart ends a hang.
    found(isLasting ? 'lasting' : 'unserved', lost * unserved > 0 ? 0 : unserved),
    found('missing', missingShare(counts)),
    found('slower', mayHideWaits ? Math.max(0, delay) : delay),
  ].filter(isClear);
  if (clear.length > 0) return clear;
  return [found(Math.min(counts[0].judged, counts[1].judged) < FEW_UNITS ? 'not-tested' : 'none')];
}

export const isClear = ({ size }: Finding): boolean => size !== 0;

export const isUnserved = ({ kind, size }: Finding): boolean =>
  size > 0 && ['lost', 'lasting', 'unserved'].includes(kind);

/** How many more units fail, are late or are overdue with a change, in all groups in which chance does not explain it. */
export function countHarmedUnits(findings: readonly Finding[]): number {
  // An endpoint's work is that of its clients.
  const harms = findings.filter(
    (each) => each.group.kind !== 'endpoint' && (isUnserved(each) || countBad(each.without) === 0),
  );
  const once = harms.filter((each) => harms.find(({ group }) => isSameGroup(group, each.group)) === each);
  return once.reduce((sum, each) => sum + Math.max(0, countBad(each.with) - countBad(each.without)), 0);
}

export const isSameGroup = (a: WorkGroup, b: WorkGroup): boolean => a.name === b.name && a.unit === b.unit;

/** Adds up the records of the same group, such as those of several seeds or brokers. */
export function joinGroups(all: readonly GroupRecord[]): GroupRecord[] {
  return all.flatMap((group) => {
    const same = all.filter((other) => isSameGroup(group, other));
    return same[0] === group ? { ...group, units: same.map(({ units }) => units).reduce(addUnits) } : [];
  });
}

/** Each group of either run, once. The unnamed work is part of every named group, so it needs no finding beside them. */
function listGroups(all: readonly GroupRecord[]): GroupRecord[] {
  const isDivided = ({ name, unit }: WorkGroup): boolean =>
    name === '' && all.some((other) => other.unit === unit && other.name !== '');
  return joinGroups(all).filter((group) => !isDivided(group));
}

/** Where no broker has routed anything, a consumer's messages are all in the unnamed group. */
export function findGroup({ groups }: RunRecord, group: WorkGroup): GroupRecord | undefined {
  const find = (name: string) => groups.find((each) => isSameGroup(each, { ...group, name }));
  return find(group.name) ?? find('');
}

/** Within a kind, a group that is served in the other run weighs more, and then the one with more units. */
function byWeight(a: Finding, b: Finding): number {
  const extent = ({ size, without, with: now }: Finding): number =>
    Math.abs(size) * Math.max(without.offered, now.offered);
  return (
    findingKinds.indexOf(a.kind) - findingKinds.indexOf(b.kind) ||
    Math.sign(b.without.judged) - Math.sign(a.without.judged) ||
    extent(b) - extent(a) ||
    groupKinds.indexOf(a.group.kind) - groupKinds.indexOf(b.group.kind)
  );
}

export function findEffect(without: RunRecord, changed: RunRecord): Effect {
  const findings = listGroups([...without.groups, ...changed.groups]).flatMap((group) => {
    const { name, kind, unit, isCallee, hasDeadLetters } = group;
    const absent = { ...group, units: noUnits, isInOutage: false };
    return judgeGroup({ name, kind, unit, isCallee, ...(hasDeadLetters && { hasDeadLetters }) }, [
      findGroup(without, group) ?? absent,
      findGroup(changed, group) ?? absent,
    ]);
  });
  return {
    broken: changed.failedChecks.filter((check) => !without.failedChecks.includes(check)),
    mended: without.failedChecks.filter((check) => !changed.failedChecks.includes(check)),
    findings: findings.sort(byWeight),
  };
}
