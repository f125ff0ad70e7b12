/**
 * Computes a protocol's work statistics at a given time: the metrics of the whole run and of the sliding window, the
 * health state, and the outages.
 */
import { tableGet, tableValues } from '../../util/table.ts';
import type { Nanoseconds } from '../time.ts';
import {
  AccountDraft,
  copyAccount,
  unavailableUntil,
  type Account,
  type AccountRules,
  type Agreement,
} from './account.ts';
import { outcomeOf, type UnitState } from './counts.ts';
import { advance, copyHistory, countOverdue, DEADLINE_MIN, deadlineOf, judge, type Units } from './judge.ts';
import { noDelays, withDelays } from './delays.ts';
import {
  countJudged,
  measureWork,
  type MeasuredWork,
  outcomesSince,
  type Outcomes,
  type WorkCounts,
} from './measure.ts';
import { causeOf, periodsOf, type RunOutage } from './outages.ts';
import type { GroupOutage, Span } from './score.ts';
import type { Period, WorkState } from './state.ts';
import { SAMPLE_MIN, noTotals, SLOTS, windowIndex, windowStart, type Tally, type TotalsBefore } from './tally.ts';

/**
 * One group of clients or consumers, over the `whole` run and the `recent` period. Of the overdue units, `recent` has
 * the increase: a backlog of many seconds would outnumber its answers, and each unit would count again when it ends.
 * Those that have waited longest stand for it.
 */
export type GroupReading = {
  readonly name: string;
  readonly whole: Outcomes;
  readonly recent: Outcomes;
  /** The group's state outside the `periods`. */
  readonly otherwise: WorkState;
  readonly periods: readonly Period[];
  readonly outages: readonly RunOutage[];
  readonly tally: Tally;
  readonly open: readonly Open[];
};

type Open = { readonly since: Nanoseconds; readonly count: number; readonly overdueAt: Nanoseconds };

export const stateOfOpen = ({ overdueAt }: Open, time: Nanoseconds): UnitState => ({
  how: 'waiting',
  isLate: overdueAt < time,
});

const isOverdueAt = (open: Open, time: Nanoseconds): boolean => outcomeOf(stateOfOpen(open, time)) === 'overdue';

export type AccountReading = {
  readonly time: Nanoseconds;
  readonly recent: Span;
  readonly groups: readonly GroupReading[];
  readonly agreement: Agreement | null;
  /** The periods in which the protocol reported that it could not serve. */
  readonly unavailable: readonly RunOutage[];
};

function totalsAt(tally: Tally | undefined, time: Nanoseconds): TotalsBefore | undefined {
  if (!tally) return undefined;
  const history = copyHistory(tally.history);
  advance(history, time);
  return { ...tally, overdue: countOverdue(history, time) };
}

/** The totals at the start of the sliding window. */
function totalsBeforeWindow(tally: Tally, time: Nanoseconds, window: Nanoseconds): TotalsBefore | undefined {
  const start = windowStart(time, window);
  if (time < window) return undefined;
  return tally.slots.find(({ slot }) => (slot * window) / SLOTS >= start) ?? totalsAt(tally, time);
}

/** Caps a recent percentile, whose bucket may end above every delay of its period. */
function longestSince({ slots, delays }: Tally, { from, to }: Span, window: Nanoseconds): Nanoseconds {
  const first = slots.find(({ slot }) => ((slot + 1) * window) / SLOTS >= from);
  return first && to - from <= window ? first.delayMax : delays.max;
}

/** @param start of the recent period, with the account just before it; by default that of the sliding window */
export function readAccount(
  account: Account,
  rules: AccountRules,
  time: Nanoseconds,
  start?: { readonly from: Nanoseconds; readonly account: Account },
): AccountReading {
  const recent = { from: start?.from ?? windowStart(time, rules.window), to: time };
  const groups = new AccountDraft(copyAccount(account), rules, time).allGroups();
  const open = new Map<string, Units[]>(groups.map(({ group }) => [group, []]));
  for (const units of tableValues(account.open)) open.get(units.group)!.push(units);
  return {
    time,
    recent,
    groups: groups.map(({ group, draft: { tally } }) => {
      const before = start
        ? totalsAt(tableGet(start.account.groups, group), start.from - 1)
        : totalsBeforeWindow(tally, time, rules.window);
      const max = longestSince(tally, { from: start?.from ?? recent.from + 1, to: time }, rules.window);
      return readGroup(group, tally, open.get(group)!, { ...recent, before, max });
    }),
    agreement: account.agreement,
    unavailable: unavailableUntil(account, time).map(({ from, to, failed }) => {
      const cause = causeOf(account.faults, from - DEADLINE_MIN, from);
      return { from, to, failed, late: 0, overdue: 0, cause, groups: [] };
    }),
  };
}

type RecentPeriod = Span & { readonly before: TotalsBefore | undefined; readonly max: Nanoseconds };

/** Splits an outage's late units into those that still wait (`overdue`) and those that were answered in the end. */
function splitLateUnits({ firstAt, lastAt, failed, late }: GroupOutage, open: readonly Open[], time: Nanoseconds) {
  const own = open.filter((each) => isOverdueAt(each, time) && firstAt <= each.since && each.since <= lastAt);
  const waiting = own.reduce((sum, { count }) => sum + count, 0);
  const overdue = Math.min(late, waiting);
  return { failed, late: late - overdue, overdue };
}

/** How long each overdue unit has waited, the longest first. */
function listOverdueWaits(open: readonly Open[], time: Nanoseconds): Nanoseconds[] {
  const waits: Nanoseconds[] = [];
  for (const { since, count } of open.filter((each) => isOverdueAt(each, time))) {
    for (let unit = 0; unit < count; unit++) waits.push(time - since);
  }
  return waits.sort((a, b) => b - a);
}

function readGroup(name: string, tally: Tally, units: readonly Units[], period: RecentPeriod): GroupReading {
  const { before = noTotals, to: time } = period;
  const { offered, done, late, failed, delays, history } = tally;
  const { outages, otherwise, overdueAt } = judge(history, time);
  const open = units.map((each) => ({ since: each.since, count: each.count, overdueAt: overdueAt(each) }));
  const withOverdue = (waits: readonly Nanoseconds[]): Outcomes => {
    const overdue = waits.length;
    return { offered, done, late, failed, delays, waits, overdue, pending: offered - done - failed - overdue };
  };
  const whole = withOverdue(listOverdueWaits(open, time));
  const increase = Math.max(0, whole.overdue - (period.before?.overdue ?? 0));
  const recent = outcomesSince(before, {
    ...withOverdue(whole.waits.slice(0, increase)),
    delays: { ...delays, max: period.max },
  });
  // A queue fills long before a unit goes bad, so an intervention is sought as far back as a slow unit's own deadline.
  const lookBack = deadlineOf({ ...history.terms, unloadedMean: history.terms.unloaded });
  const runOutages = outages.map((outage) => {
    const cause = causeOf(history.faults, outage.firstAt - lookBack, outage.from);
    const { from, to, hasStopped } = outage;
    const stop = hasStopped && (history.lastDoneAt ?? 0) <= (to ?? time) && { hasStopped };
    return { from, to, ...splitLateUnits(outage, open, time), cause, groups: [], ...stop };
  });
  const periods = outages.flatMap((outage, at) =>
    periodsOf(outage, time).map((each) => ({ ...each, cause: runOutages[at]!.cause })),
  );
  return { name, whole, recent, otherwise, periods, outages: runOutages, tally, open };
}

/** The recent work of groups that are measured together. In a stall there are no answers, so all waits are the delays. */
export function listRecent(groups: readonly GroupReading[]): Outcomes[] {
  const isSilent = groups.every(({ recent }) => recent.done === 0);
  return groups.map(({ recent, whole, outages }) =>
    isSilent && outages.at(-1)?.to === null ? { ...recent, waits: whole.waits } : recent,
  );
}

/**
 * The last `SAMPLE_MIN` units that have ended, with those that have become overdue since the first of them. Null if the
 * recent period has enough units of its own, or there are no earlier ones.
 */
export function measureLastUnits(groups: readonly GroupReading[], recent: MeasuredWork): MeasuredWork | null {
  if (countJudged(recent) >= SAMPLE_MIN) return null;
  const time = recent.period.to;
  const all = groups.flatMap(({ tally }) => tally.lastEnded);
  const ended = all.sort((a, b) => a.time - b.time).slice(-SAMPLE_MIN);
  if (ended.length <= recent.done + recent.failed) return null;
  const from = ended[0]!.time;
  const waits = listOverdueWaits(
    groups.flatMap(({ open }) => open.filter(({ overdueAt }) => overdueAt >= from)),
    time,
  );
  const done = ended.filter(({ isDone }) => isDone).length;
  const delays = withDelays(
    noDelays,
    ended.flatMap(({ delay }) => delay ?? []),
  );
  const counts = {
    offered: ended.length,
    done,
    late: 0,
    failed: ended.length - done,
    overdue: waits.length,
    pending: 0,
  };
  return measureWork([{ ...counts, delays, waits }], { from, to: time });
}

/** For each time window from time 0 on: how many requests or messages began in it, and how they have turned out. */
export function countByWindow(groups: readonly GroupReading[], window: Nanoseconds, time: Nanoseconds): WorkCounts[] {
  const windows = Array.from({ length: windowIndex(time, window) + 1 }, (_window, index) => {
    const offered = groups.reduce((sum, { tally }) => sum + (tally.offeredIn[index] ?? 0), 0);
    const failed = groups.reduce((sum, { tally }) => sum + (tally.failedIn[index] ?? 0), 0);
    return { offered, done: offered - failed, failed, overdue: 0, pending: 0 };
  });
  for (const units of groups.flatMap(({ open }) => open)) {
    const counts = windows[windowIndex(units.since, window)]!;
    counts.done -= units.count;
    counts[isOverdueAt(units, time) ? 'overdue' : 'pending'] += units.count;
  }
  return windows;
}
