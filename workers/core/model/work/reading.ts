/**
 * Computes a protocol's work statistics at a given time: the metrics of the whole run and of the sliding window, the
 * health state, and the outages.
 */
import { countAt } from '../../util/counts.ts';
import { tableValues } from '../../util/table.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../time.ts';
import {
  AccountDraft,
  copyAccount,
  unavailableUntil,
  type Account,
  type AccountRules,
  type Agreement,
} from './account.ts';
import { addDelays, collectDelays, delayAt, subtractDelays, type DelaySamples } from './delays.ts';
import { DEADLINE_MIN, deadlineOf, judge, type Units } from './judge.ts';
import { causeOf, periodsOf, type Fault, type RunOutage } from './outages.ts';
import type { GroupOutage } from './score.ts';
import type { Period, WorkState } from './state.ts';
import { noTotals, SLOTS, windowIndex, type Tally, type Totals } from './tally.ts';

/** A run's main metrics (delay, throughput, reliability), as `run --json` prints them under `headline`. */
export type HeadlineFigures = {
  readonly delayMeanMs: number | null;
  readonly delayP50Ms: number | null;
  readonly delayP95Ms: number | null;
  readonly delayP99Ms: number | null;
  /** Completed requests or messages per second. */
  readonly throughputPerS: number | null;
  /** The fraction of requests or messages that succeeded: done ÷ (done + failed + overdue). */
  readonly reliability: number | null;
};

/** Numbers of requests or messages by outcome. `offered` (all that were submitted) is the sum of the other four. */
export type WorkCounts = { readonly [count in 'offered' | 'done' | 'failed' | 'overdue' | 'pending']: number };

/** The metrics, counts and health that `run --json` prints under `headline`, and for each of its `groups`. */
export type WorkSummary = HeadlineFigures & WorkCounts & { readonly state: WorkState };

/**
 * The live metrics over the most recent time window. `overdue` counts the requests or messages that became overdue
 * during that window.
 */
export type RecentFigures = HeadlineFigures & Omit<WorkCounts, 'pending'> & { readonly offeredPerS: number };

/**
 * The counts and delays of a period. `waits` lists the time waited so far by each request or message that is still
 * overdue at the end of the period.
 */
export type Outcomes = Totals & { readonly waits: readonly Nanoseconds[] };

/**
 * The statistics of one group of clients or consumers, for the `whole` run and for the `recent` time window.
 * `recent.overdue` counts the requests or messages that became overdue within the window.
 */
export type GroupReading = {
  readonly name: string;
  readonly whole: Outcomes;
  readonly recent: Outcomes & { readonly overdue: number };
  /** The group's state outside the `periods`. */
  readonly otherwise: WorkState;
  readonly periods: readonly Period[];
  readonly outages: readonly RunOutage[];
  readonly tally: Tally;
  readonly open: readonly Open[];
};

type Open = { readonly since: Nanoseconds; readonly count: number; readonly overdueAt: Nanoseconds };

export type AccountReading = {
  readonly time: Nanoseconds;
  readonly groups: readonly GroupReading[];
  readonly agreement: Agreement | null;
  /** The periods in which the protocol reported that it could not serve. */
  readonly unavailable: readonly RunOutage[];
};

/**
 * The start of the sliding window that ends at `time`. The start moves in steps, so the window has 90% to 100% of its
 * nominal length.
 */
export function windowStart(time: Nanoseconds, window: Nanoseconds): Nanoseconds {
  return (Math.max(0, Math.ceil((time * SLOTS) / window) - SLOTS) * window) / SLOTS;
}

export function readAccount(account: Account, rules: AccountRules, time: Nanoseconds): AccountReading {
  const groups = new AccountDraft(copyAccount(account), rules, time).allGroups();
  const open = new Map<string, Units[]>(groups.map(({ group }) => [group, []]));
  for (const units of tableValues(account.open)) open.get(units.group)!.push(units);
  return {
    time,
    groups: groups.map(({ group, draft: { tally } }) =>
      readGroup(group, tally, open.get(group)!, { faults: account.faults, window: rules.window, time }),
    ),
    agreement: account.agreement,
    unavailable: unavailableUntil(account, time).map(({ from, to, failed }) => {
      return {
        from,
        to,
        failed,
        late: 0,
        overdue: 0,
        cause: causeOf(account.faults, from - DEADLINE_MIN, from),
        groups: [],
      };
    }),
  };
}

type Moment = { readonly faults: readonly Fault[]; readonly window: Nanoseconds; readonly time: Nanoseconds };

/** Splits an outage's late units into those that still wait (`overdue`) and those that were answered in the end. */
function splitLateUnits({ firstAt, lastAt, failed, late }: GroupOutage, open: readonly Open[], time: Nanoseconds) {
  const own = open.filter(({ since, overdueAt }) => overdueAt < time && firstAt <= since && since <= lastAt);
  const waiting = own.reduce((sum, { count }) => sum + count, 0);
  const overdue = Math.min(late, waiting);
  return { failed, late: late - overdue, overdue };
}

function readGroup(name: string, tally: Tally, units: readonly Units[], moment: Moment): GroupReading {
  const { faults, window, time } = moment;
  const { outages, otherwise, overdueAt } = judge(tally.history, units, time);
  const open = units.map((each) => ({ since: each.since, count: each.count, overdueAt: overdueAt(each) }));
  const waitsFrom = (from: Nanoseconds): Nanoseconds[] => {
    const waits: Nanoseconds[] = [];
    for (const { since, count, overdueAt: at } of open) {
      if (from <= at && at < time) for (let unit = 0; unit < count; unit++) waits.push(time - since);
    }
    return waits;
  };
  const start = windowStart(time, window);
  const before = time < window ? noTotals : (tally.slots.find(({ slot }) => (slot * window) / SLOTS >= start) ?? tally);
  // A backlog of many seconds would outnumber the window's answers and become their median. So count only the requests
  // that became overdue in the sliding window or, while none is answered, during the ongoing outage.
  const lasting = outages.at(-1)?.to === null && tally.done === before.done ? outages.at(-1)!.from : start;
  const recent = { ...totalsBetween(before, tally), waits: waitsFrom(lasting), overdue: waitsFrom(start).length };
  const whole = { ...totalsBetween(noTotals, tally), waits: waitsFrom(0) };
  const periods = outages.flatMap((outage) => periodsOf(outage, time));
  const told = outages.map((outage) => {
    const cause = causeOf(faults, outage.firstAt - deadlineOf(tally.history.terms), outage.from);
    return { from: outage.from, to: outage.to, ...splitLateUnits(outage, open, time), cause, groups: [] };
  });
  return { name, whole, recent, otherwise, periods, outages: told, tally, open };
}

export function totalsBetween(first: Totals, last: Totals): Totals {
  // A message counted as lost may arrive after all. `offered` stays negative where messages have moved to another
  // group, so that a sum over the groups does not count them anew.
  return {
    offered: last.offered - first.offered,
    done: last.done - first.done,
    failed: Math.max(0, last.failed - first.failed),
    delays: subtractDelays(last.delays, first.delays),
  };
}

export function sumOutcomes(all: readonly Outcomes[]): Outcomes {
  const totals = all.reduce<Totals>(
    (sum, { offered, done, failed, delays }) => ({
      offered: sum.offered + offered,
      done: sum.done + done,
      failed: sum.failed + failed,
      delays: addDelays(sum.delays, delays),
    }),
    noTotals,
  );
  return { ...totals, waits: ([] as Nanoseconds[]).concat(...all.map(({ waits }) => waits)) };
}

/** The delays of finished requests or messages, plus the time that each overdue one has waited so far. */
export function allDelays({ delays, waits }: Outcomes): DelaySamples {
  return addDelays(delays, collectDelays(waits));
}

/**
 * The delay, throughput and reliability of a period.
 * @param span the length of the period
 */
export function computeFigures(
  outcomes: Outcomes,
  span: Nanoseconds,
  overdue = outcomes.waits.length,
): HeadlineFigures {
  const { offered, done, failed, waits } = outcomes;
  const delays = allDelays(outcomes);
  const { count } = delays.histogram;
  const msAt = (percent: number): number | null => (count === 0 ? null : delayAt(delays, percent)! / MILLISECOND);
  const judged = done + failed + overdue;
  return {
    delayMeanMs: count === 0 ? null : delays.sum / count / MILLISECOND,
    delayP50Ms: msAt(50),
    delayP95Ms: msAt(95),
    delayP99Ms: msAt(99),
    throughputPerS: offered + judged + count === 0 || span === 0 ? null : (done * SECOND) / span,
    reliability: judged > 0 ? done / judged : waits.length > 0 ? 0 : null,
  };
}

export function summariseWork(outcomes: Outcomes, span: Nanoseconds): Omit<WorkSummary, 'state'> {
  const { offered, done, failed, waits } = outcomes;
  const pending = offered - done - failed - waits.length;
  return { ...computeFigures(outcomes, span), offered, done, failed, overdue: waits.length, pending };
}

/** @param span the length of the sliding window so far */
export function recentFigures(groups: readonly GroupReading[], span: Nanoseconds): RecentFigures {
  const outcomes = sumOutcomes(groups.map(({ recent }) => recent));
  const overdue = groups.reduce((sum, { recent }) => sum + recent.overdue, 0);
  const { done, failed } = outcomes;
  const offered = Math.max(0, outcomes.offered);
  const offeredPerS = span === 0 ? 0 : (offered * SECOND) / span;
  return { ...computeFigures({ ...outcomes, offered }, span, overdue), offered, done, failed, overdue, offeredPerS };
}

/** For each time window from time 0 on: how many requests or messages began in it, and how they have turned out. */
export function countByWindow(groups: readonly GroupReading[], window: Nanoseconds, time: Nanoseconds): WorkCounts[] {
  const windows = Array.from({ length: windowIndex(time, window) + 1 }, (_window, index) => {
    const offered = groups.reduce((sum, { tally }) => sum + countAt(tally.offeredIn, index), 0);
    const failed = groups.reduce((sum, { tally }) => sum + countAt(tally.failedIn, index), 0);
    return { offered, done: offered - failed, failed, overdue: 0, pending: 0 };
  });
  for (const { since, count, overdueAt } of groups.flatMap(({ open }) => open)) {
    const counts = windows[windowIndex(since, window)]!;
    counts.done -= count;
    counts[overdueAt < time ? 'overdue' : 'pending'] += count;
  }
  return windows;
}
