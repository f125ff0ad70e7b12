/**
 * Computes a protocol's work statistics at a given time: the metrics of the whole run and of the sliding window, the
 * health state, and the outages.
 */
import { countAt } from '../../util/counts.ts';
import { tableValues } from '../../util/table.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../time.ts';
import {
  AccountDraft,
  destinationOf,
  isNamed,
  outageOfAgreement,
  type Account,
  type AccountRules,
  type Agreement,
} from './account.ts';
import { addDelays, collectDelays, delayAt, subtractDelays, type DelaySamples } from './delays.ts';
import { noTotals, SLOTS, windowIndex, type Tally, type TallyDraft, type Totals, type Units } from './tally.ts';
import { isWell, workStates, type WorkState } from './state.ts';
import type { Outage } from './trouble.ts';

/** A run's main metrics (delay, throughput, reliability), as `run --json` prints them under `headline`. */
export type HeadlineFigures = {
  readonly delayMeanMs: number | null;
  readonly delayP50Ms: number | null;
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
  readonly state: WorkState;
  readonly since: Nanoseconds | null;
  readonly limit: Nanoseconds;
  readonly outages: readonly Outage[];
  readonly tally: Tally;
  readonly open: readonly Units[];
};

export type AccountReading = {
  readonly time: Nanoseconds;
  readonly groups: readonly GroupReading[];
  /**
   * Groups whose requests are also counted in other groups, such as the calls to one endpoint of a service. They are
   * left out of totals and health.
   */
  readonly details?: readonly GroupReading[];
  readonly agreement: Agreement | null;
  /** The periods in which there was no leader for too long. */
  readonly outages: readonly Outage[];
};

/**
 * An outage as reported for a run. `late` counts the requests or messages that finished late, and `overdue` those still
 * waiting. `groups` names the affected groups of clients or consumers.
 */
export type RunOutage = Outage & { readonly overdue: number; readonly groups: readonly string[] };

/**
 * The start of the sliding window that ends at `time`. The start moves in steps, so the window has 90% to 100% of its
 * nominal length.
 */
export function windowStart(time: Nanoseconds, window: Nanoseconds): Nanoseconds {
  return (Math.max(0, Math.ceil((time * SLOTS) / window) - SLOTS) * window) / SLOTS;
}

export function readAccount(account: Account, rules: AccountRules, time: Nanoseconds): AccountReading {
  const draft = new AccountDraft(account, rules, time);
  const groups = draft.allGroups();
  const open = new Map<string, Units[]>(groups.map(({ group }) => [group, []]));
  for (const units of tableValues(draft.finish().open)) open.get(units.group)!.push(units);
  const { agreement } = account;
  if (agreement && agreement.value !== null) {
    for (const group of groups) group.draft.assumeRecovery(agreement.since, agreement.on === 'decision');
  }
  const lasting = outageOfAgreement(account, time);
  return {
    time,
    groups: groups.map(({ group, draft: tally }) => readGroup(group, tally, open.get(group)!, rules.window, time)),
    agreement,
    outages: lasting ? [...account.outages, lasting] : account.outages,
  };
}

function readGroup(
  name: string,
  { tally, state, stateSince, limit, outages }: TallyDraft,
  open: readonly Units[],
  window: Nanoseconds,
  time: Nanoseconds,
): GroupReading {
  const waitsFrom = (from: Nanoseconds): Nanoseconds[] => {
    const waits: Nanoseconds[] = [];
    for (const { since, count, bad } of open) {
      if (bad && bad.at >= from) for (let unit = 0; unit < count; unit++) waits.push(time - since);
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
  return { name, whole, recent, state, since: stateSince, limit, outages, tally, open };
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
    delayP99Ms: msAt(99),
    throughputPerS: offered + judged + count === 0 || span === 0 ? null : (done * SECOND) / span,
    reliability: judged > 0 ? done / judged : waits.length > 0 ? 0 : null,
  };
}

export function summariseWork(outcomes: Outcomes, span: Nanoseconds, state: WorkState): WorkSummary {
  const { offered, done, failed, waits } = outcomes;
  const pending = offered - done - failed - waits.length;
  return { ...computeFigures(outcomes, span), offered, done, failed, overdue: waits.length, pending, state };
}

/**
 * The health of a whole run: that of its worst group of clients or consumers. But if one group is stalled while another
 * is still being served, the run is only `failing`.
 */
export function overallState({
  groups,
  agreement,
  outages,
}: Omit<AccountReading, 'time'>): Pick<GroupReading, 'state' | 'since'> {
  const leaderless = outages.find(({ to }) => to === null);
  if (leaderless) return { state: 'stalled', since: leaderless.from };
  const state = workStates.find((each) => groups.some((group) => group.state === each)) ?? 'idle';
  const worst = groups.filter((group) => group.state === state);
  if (isWell(state)) {
    const ends = [...worst.map(({ since }) => since), outages.at(-1)?.to ?? null].filter((end) => end !== null);
    const hasAgreed = agreement !== null && agreement.value !== null;
    return { state: hasAgreed ? 'healthy' : state, since: ends.length === 0 ? null : Math.max(...ends) };
  }
  const since = Math.min(...worst.map((group) => group.since!));
  const isServed = ({ state: own, tally }: GroupReading): boolean =>
    own !== 'stalled' && tally.done > 0 && tally.lastOfferedAt > since;
  return { state: state === 'stalled' && groups.some(isServed) ? 'failing' : state, since };
}

/**
 * The outages of a group of clients or consumers. Splits each outage's delayed requests into those that still wait
 * (`overdue`) and those that were answered in the end (`late`).
 */
function groupOutages({ name, outages, open }: Pick<GroupReading, 'name' | 'outages' | 'open'>): RunOutage[] {
  return outages.map((outage, at) => {
    const until = outages[at + 1]?.from ?? Infinity;
    const isOwn = ({ since, bad }: Units): boolean =>
      bad !== null && bad.at >= outage.from && bad.at < until && since <= (outage.to ?? Infinity);
    const waiting = open.reduce((sum, units) => sum + (isOwn(units) ? units.count : 0), 0);
    const overdue = Math.min(outage.late, waiting);
    return { ...outage, late: outage.late - overdue, overdue, groups: [destinationOf(name) ?? name].filter(isNamed) };
  });
}

/** Merges two outages into one. `next` must not begin before `first`. */
export function joinOutages(first: RunOutage, next: RunOutage): RunOutage {
  return {
    from: first.from,
    to: first.to === null || next.to === null ? null : Math.max(first.to, next.to),
    failed: first.failed + next.failed,
    late: first.late + next.late,
    overdue: first.overdue + next.overdue,
    cause: first.cause,
    groups: [...new Set([...first.groups, ...next.groups])],
  };
}

/** The outages of all groups of clients or consumers in time order, with overlapping outages merged. */
export function mergeOutages({ groups, outages }: AccountReading): readonly RunOutage[] {
  const all = [{ name: '', outages, open: [] }, ...groups].flatMap(groupOutages).sort((a, b) => a.from - b.from);
  const merged: RunOutage[] = [];
  for (const next of all) {
    const last = merged.at(-1);
    if (!last || next.from > (last.to ?? Infinity)) merged.push(next);
    else merged[merged.length - 1] = joinOutages(last, next);
  }
  return merged;
}

/** For each time window from time 0 on: how many requests or messages began in it, and how they have turned out. */
export function countByWindow(groups: readonly GroupReading[], window: Nanoseconds, time: Nanoseconds): WorkCounts[] {
  const windows = Array.from({ length: windowIndex(time, window) + 1 }, (_window, index) => {
    const offered = groups.reduce((sum, { tally }) => sum + countAt(tally.offeredIn, index), 0);
    const failed = groups.reduce((sum, { tally }) => sum + countAt(tally.failedIn, index), 0);
    return { offered, done: offered - failed, failed, overdue: 0, pending: 0 };
  });
  for (const { since, count, bad } of groups.flatMap(({ open }) => open)) {
    const counts = windows[windowIndex(since, window)]!;
    counts.done -= count;
    counts[bad ? 'overdue' : 'pending'] += count;
  }
  return windows;
}
