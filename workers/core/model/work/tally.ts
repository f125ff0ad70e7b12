/** The account of one group of clients or consumers: its counts and delays, and the health that follows from them. */
import { countAt, noCounts, withCount, type Counts } from '../../util/counts.ts';
import { emptyTable, tableFirst, tableRemove, tableSet, type Table } from '../../util/table.ts';
import type { Nanoseconds } from '../time.ts';
import {
  countArrival,
  emptyBacklog,
  isCalm,
  isGrowing,
  relativeAge,
  resizeBacklog,
  type Backlog,
  type BacklogDraft,
} from './backlog.ts';
import { noDelays, withDelay, type DelaySamples } from './delays.ts';
import type { WorkState } from './state.ts';
import {
  beginTrouble,
  causeOfTrouble,
  countBad,
  countDone,
  GOOD_TO_FORGET,
  goodToRecover,
  isUnanswered,
  outageOfTrouble,
  type Fault,
  type Outage,
  type Trouble,
  type TroubleDraft,
} from './trouble.ts';
import { overdueLimit, slowestUsual, withUsualDelay, type Allowance, type UsualDelay } from './usual-delay.ts';

/** `delays`: of the units that are done, and of those that failed after a timeout or when they were overdue. */
export type Totals = {
  readonly offered: number;
  readonly done: number;
  readonly failed: number;
  readonly delays: DelaySamples;
};

export const noTotals: Totals = { offered: 0, done: 0, failed: 0, delays: noDelays };

/** When units became overdue or failed, and the number of their trouble: a run of bad units (`trouble.ts`). */
export type Verdict = { readonly at: Nanoseconds; readonly trouble: number };

/** `count` units that were offered together. */
export type Units = {
  readonly key: string;
  readonly since: Nanoseconds;
  readonly count: number;
  readonly bad: Verdict | null;
};

export type Tally = Totals & {
  readonly allowance: Allowance;
  readonly usual: UsualDelay | null;
  /** The open units that are not overdue, the oldest first. */
  readonly pending: Table<Units>;
  readonly backlog: Backlog;
  /** The units that were done, or passed on to another group, and the longest pause between two. */
  readonly served: number;
  readonly servedAt: Nanoseconds | null;
  readonly pauseMax: Nanoseconds;
  readonly offersUnserved: number;
  readonly firstOfferedAt: Nanoseconds;
  readonly lastOfferedAt: Nanoseconds;
  /** The current trouble, whose number is that of all troubles so far, and the outages among the earlier ones. */
  readonly trouble: Trouble | null;
  readonly troubles: number;
  readonly outages: readonly { readonly trouble: number; readonly outage: Outage }[];
  /** The totals at the beginning of each recent slot in which something happened. */
  readonly slots: readonly (Totals & { readonly slot: number })[];
  /** Counts of the units, by the window in which they were offered. */
  readonly offeredIn: Counts;
  readonly failedIn: Counts;
};

/** The trailing window moves in this many steps. */
export const SLOTS = 10;
/** A group that serves its units late is stalled only after this many of its longest pauses. */
const STALLED_PAUSES = 4;
/** After an intervention, a delay of more than this many times the usual one does not raise the limit. */
const SUDDEN_TIMES = 2;
/** A group is idle after this many mean gaps between its arrivals. */
const IDLE_GAPS = 10;

export function emptyTally(allowance: Allowance, time: Nanoseconds): Tally {
  return {
    ...noTotals,
    allowance,
    usual: null,
    pending: emptyTable(),
    backlog: emptyBacklog(time),
    served: 0,
    servedAt: null,
    pauseMax: 0,
    offersUnserved: 0,
    firstOfferedAt: time,
    lastOfferedAt: time,
    trouble: null,
    troubles: 0,
    outages: [],
    slots: [],
    offeredIn: noCounts,
    failedIn: noCounts,
  };
}

export type Moment = { readonly now: Nanoseconds; readonly window: Nanoseconds; readonly faults: readonly Fault[] };

/** The most windows that are counted apart; the last one takes the rest of a run that goes far beyond its horizon. */
const WINDOWS_MAX = 4096;

export function windowIndex(time: Nanoseconds, window: Nanoseconds): number {
  return Math.min(WINDOWS_MAX - 1, Math.floor(time / window));
}

/** A table key that sorts units by the time of their offer. */
const placeInLine = ({ since, key }: Units): string => String(since).padStart(16, '0') + key;

/** A tally while one event changes it, or while it is read. */
export class TallyDraft {
  readonly tally: { -readonly [Field in keyof Tally]: Tally[Field] } & {
    backlog: BacklogDraft;
    trouble: TroubleDraft | null;
  };
  readonly #moment: Moment;

  /** Brings the tally up to the moment. @param markOverdue is told of the units that have become overdue meanwhile */
  constructor(before: Tally, moment: Moment, markOverdue: (key: string, bad: Verdict) => void) {
    const { size, sinceSum, variance, burst, calm } = before.backlog;
    // The tally is copied key by key: this runs twice for every unit, and a spread costs ten times as much.
    this.tally = {
      offered: before.offered,
      done: before.done,
      failed: before.failed,
      delays: before.delays,
      allowance: before.allowance,
      usual: before.usual,
      pending: before.pending,
      backlog: { size, sinceSum, variance, burst, calm },
      served: before.served,
      servedAt: before.servedAt,
      pauseMax: before.pauseMax,
      offersUnserved: before.offersUnserved,
      firstOfferedAt: before.firstOfferedAt,
      lastOfferedAt: before.lastOfferedAt,
      trouble: before.trouble && { ...before.trouble },
      troubles: before.troubles,
      outages: before.outages,
      slots: before.slots,
      offeredIn: before.offeredIn,
      failedIn: before.failedIn,
    };
    this.#moment = moment;
    this.#beginSlot();
    this.#findOverdue(markOverdue);
    if (this.tally.trouble) this.#judgeTrouble(this.tally.trouble);
  }

  /** The time after which an open unit is overdue. */
  get limit(): Nanoseconds {
    return overdueLimit(this.tally, this.#moment.now, this.#moment.faults.at(-1)?.time ?? 0);
  }

  /** Whether the time for elections and connections still runs, with nothing served and no intervention. */
  get isStarting(): boolean {
    const { now, faults } = this.#moment;
    return this.tally.served === 0 && faults.length === 0 && now < this.tally.allowance.startup;
  }

  get state(): WorkState {
    const { trouble, done } = this.tally;
    if (!trouble?.isOutage || this.#isOver(trouble)) {
      if (this.#isGrowing) return 'falling-behind';
      return done === 0 || this.#isIdle ? 'idle' : 'healthy';
    }
    if (this.#isStalled(trouble)) return 'stalled';
    const hasFailed = (trouble.doneSinceFailure ?? Infinity) < Math.max(GOOD_TO_FORGET, goodToRecover(trouble));
    return hasFailed ? 'failing' : 'falling-behind';
  }

  /** When the group stalled, began to fail or to fall behind, or else recovered; null if it has always been well. */
  get stateSince(): Nanoseconds | null {
    const { trouble, servedAt, backlog } = this.tally;
    if (!trouble?.isOutage || this.#isOver(trouble)) {
      return this.#isGrowing ? backlog.calm.time : (this.outages.at(-1)?.to ?? null);
    }
    return this.#isStalled(trouble) ? Math.max(trouble.unansweredSince, servedAt ?? 0) : trouble.from;
  }

  get outages(): readonly Outage[] {
    const { trouble } = this.tally;
    const outages = this.tally.outages.map(({ outage }) => outage);
    return trouble?.isOutage ? [...outages, outageOfTrouble(trouble, this.#isOver(trouble))] : outages;
  }

  offer(units: Units): void {
    const { tally } = this;
    const { since, count } = units;
    this.#countOffered(since, count);
    tally.pending = tableSet(tally.pending, placeInLine(units), units);
    resizeBacklog(tally.backlog, since, count);
    const isSameInstant = since === tally.lastOfferedAt && tally.backlog.burst > 0;
    countArrival(tally.backlog, count, isSameInstant);
    if (!isSameInstant) tally.offersUnserved++;
    tally.lastOfferedAt = Math.max(tally.lastOfferedAt, since);
    this.#watchBacklog();
  }

  /** One of the open units is done. */
  complete(units: Units): void {
    this.#close(units, 1);
    this.#countDone(units.since);
    this.#serve(units);
  }

  /** The open units have reached the point where they are counted in other groups. */
  passOn(units: Units): void {
    this.withdraw(units);
    this.#serve(units);
  }

  /** The open units count as never offered. */
  withdraw(units: Units): void {
    this.#close(units, units.count);
    this.#countOffered(units.since, -units.count);
    this.tally.offersUnserved = Math.max(0, this.tally.offersUnserved - 1);
  }

  /** `count` of the open units have failed. */
  fail(units: Units, count: number, hasTimedOut: boolean): Verdict {
    const { tally } = this;
    const { since, bad } = units;
    const { now } = this.#moment;
    this.#close(units, count);
    this.#countFailed(since, count);
    if (hasTimedOut || bad) tally.delays = withDelay(tally.delays, now - since, count);
    if (!bad) this.#countBad(since, count, hasTimedOut ? since : now);
    const verdict = bad ?? { at: now, trouble: tally.troubles };
    this.#correctOutage(verdict, count, bad ? -count : 0);
    const trouble = this.#lastingTrouble(verdict);
    if (trouble) {
      trouble.doneSinceFailure = 0;
      trouble.badUntil = now;
    }
    this.#watchBacklog();
    return verdict;
  }

  /** Units that seemed lost have turned up: `count` of them are done, or are counted in other groups from now on. */
  revive({ since, bad }: Units, count: number, isDone: boolean): void {
    this.#countFailed(since, -count);
    this.#correctOutage(bad!, -count, count);
    if (isDone) this.#countDone(since);
    else this.#countOffered(since, -count);
  }

  /** Counts a packet that is no useful work, and so says nothing of health. @param delay null if it was dropped */
  countPacket(delay: Nanoseconds | null): void {
    const { tally } = this;
    tally.offered++;
    if (delay === null) tally.failed++;
    else this.#countDone(this.#moment.now - delay);
  }

  /** Notes an intervention: the next bad unit begins a new outage, and the earlier failure rate no longer counts. */
  expectChange(): void {
    const { trouble } = this.tally;
    if (!trouble) return;
    if (trouble.isOutage ? this.#isOver(trouble) : trouble.waiting === 0) this.#endTrouble(trouble);
    else trouble.good = 0;
  }

  /**
   * For a reading only: a new leader or a decision ends an unbroken run of bad units, once a unit is done and none is
   * open. A run with little work may never have enough good ones to prove it.
   * @param isFinal no unit follows, so none has to be done: an abort ends a transaction's wait too
   */
  assumeRecovery(agreedAt: Nanoseconds, isFinal: boolean): void {
    const { trouble, pending, servedAt } = this.tally;
    if (!trouble || trouble.from >= agreedAt || trouble.good + trouble.waiting + pending.size > 0) return;
    if (isFinal || (trouble.unanswered === 0 && (servedAt ?? 0) >= agreedAt)) this.#endTrouble(trouble);
  }

  #beginSlot(): void {
    const { slots, offered, done, failed, delays } = this.tally;
    const slot = Math.floor((this.#moment.now * SLOTS) / this.#moment.window);
    if (slots.at(-1)?.slot === slot) return;
    this.tally.slots = [...slots.filter((each) => each.slot >= slot - SLOTS), { slot, offered, done, failed, delays }];
  }

  #findOverdue(markOverdue: (key: string, bad: Verdict) => void): void {
    const { tally, limit } = this;
    for (let first = tableFirst(tally.pending); first; first = tableFirst(tally.pending)) {
      const { key, since, count } = first.value;
      if (since + limit >= this.#moment.now) return;
      const trouble = this.#countBad(since, count);
      tally.pending = tableRemove(tally.pending, first.key);
      resizeBacklog(tally.backlog, since, -count);
      trouble.late += count;
      trouble.waiting += count;
      markOverdue(key, { at: Math.max(since + limit, trouble.from), trouble: tally.troubles });
    }
  }

  #judgeTrouble(trouble: TroubleDraft): void {
    if (this.#isStalled(trouble) && trouble.waiting > 0) trouble.isOutage = true;
    const isForgotten = trouble.goodInARow >= GOOD_TO_FORGET && this.#isOver(trouble);
    // Where work stops coming, an outage is over only if its last unit was answered.
    const hasRunOut = this.#isIdle && trouble.waiting === 0 && (!trouble.isOutage || trouble.unanswered === 0);
    if (isForgotten || hasRunOut) this.#endTrouble(trouble);
  }

  #endTrouble(trouble: Trouble): void {
    const { tally } = this;
    if (trouble.isOutage) {
      tally.outages = [...tally.outages, { trouble: tally.troubles, outage: outageOfTrouble(trouble, true) }];
    }
    tally.trouble = null;
  }

  /**
   * Whether a trouble has ended: enough units in a row were good, no earlier one can still turn out bad, and no late
   * ones are draining.
   */
  #isOver({ provedSince, waiting, lateDoneAt }: Trouble): boolean {
    if (provedSince === null) return false;
    const isDraining = waiting > 0 && lateDoneAt !== null && this.#moment.now - lateDoneAt <= this.limit;
    return !isDraining && (tableFirst(this.tally.pending)?.value.since ?? Infinity) >= provedSince;
  }

  /** A group without waiting or new units is not stalled: it has nothing to do. */
  #isStalled(trouble: Trouble): boolean {
    const { servedAt } = this.tally;
    return (
      isUnanswered(trouble) &&
      (trouble.waiting > 0 || !this.#isQuietFor(STALLED_PAUSES)) &&
      (servedAt === null ||
        this.#moment.now - servedAt > Math.max(this.limit, STALLED_PAUSES * (trouble.latePause ?? 0)))
    );
  }

  get #isIdle(): boolean {
    return this.#isQuietFor(IDLE_GAPS);
  }

  /** Whether nothing is pending, and nothing was offered or served for a window and this many mean gaps. */
  #isQuietFor(gaps: number): boolean {
    const { pending, offered, firstOfferedAt, lastOfferedAt, servedAt } = this.tally;
    const gap = (lastOfferedAt - firstOfferedAt) / Math.max(1, offered - 1);
    const quiet = this.#moment.now - Math.max(lastOfferedAt, servedAt ?? 0);
    return pending.size === 0 && quiet > Math.max(this.#moment.window, gaps * gap);
  }

  get #age(): number {
    const { allowance, usual, backlog } = this.tally;
    return usual ? relativeAge(backlog, this.#moment.now, Math.max(allowance.needs, usual.fastest)) : 0;
  }

  get #isGrowing(): boolean {
    return isGrowing(this.tally.backlog, this.#age);
  }

  /** Tracks the backlog's growth. While it grows, the overdue limit must not learn from the rising delays. */
  #watchBacklog(): void {
    const { tally } = this;
    const { backlog, usual } = tally;
    const { size, variance, calm } = backlog;
    if (isCalm(backlog, this.#age)) backlog.calm = { time: this.#moment.now, size, variance, usual };
    else if (this.#isGrowing) tally.usual = calm.usual ?? usual;
  }

  #countOffered(since: Nanoseconds, count: number): void {
    this.tally.offered += count;
    this.tally.offeredIn = this.#added(this.tally.offeredIn, since, count);
  }

  #countFailed(since: Nanoseconds, count: number): void {
    this.tally.failed += count;
    this.tally.failedIn = this.#added(this.tally.failedIn, since, count);
  }

  #countDone(since: Nanoseconds): void {
    this.tally.done++;
    this.tally.delays = withDelay(this.tally.delays, this.#moment.now - since);
  }

  #added(counts: Counts, since: Nanoseconds, count: number): Counts {
    const index = windowIndex(since, this.#moment.window);
    return withCount(counts, index, countAt(counts, index) + count);
  }

  /** The trouble of bad units, unless it has ended. */
  #lastingTrouble(bad: Verdict | null): TroubleDraft | null {
    return bad?.trouble === this.tally.troubles ? this.tally.trouble : null;
  }

  /** `count` of the units are open no longer. */
  #close(units: Units, count: number): void {
    const { tally } = this;
    const { key, since, bad } = units;
    const trouble = this.#lastingTrouble(bad);
    tally.backlog.variance += count * count;
    if (trouble) trouble.waiting -= count;
    if (bad) return;
    const [place, left] = [placeInLine(units), units.count - count];
    resizeBacklog(tally.backlog, since, -count);
    tally.pending =
      left === 0 ? tableRemove(tally.pending, place) : tableSet(tally.pending, place, { key, since, count: left, bad });
  }

  #serve({ since, bad }: Units): void {
    const { tally } = this;
    const { trouble } = tally;
    const { now } = this.#moment;
    tally.served++;
    const pause = now - (tally.servedAt ?? now);
    tally.pauseMax = Math.max(tally.pauseMax, pause);
    tally.offersUnserved = 0;
    if (trouble && bad) trouble.latePause = trouble.latePause === null ? 0 : Math.max(trouble.latePause, pause);
    tally.servedAt = now;
    if (trouble) countDone(trouble, since, now, bad === null);
    if (trouble && trouble === this.#lastingTrouble(bad)) this.#serveLate(trouble);
    const isLate = trouble !== null && trouble.isOutage && trouble.late > 0 && !this.#isOver(trouble);
    const isSudden =
      this.#moment.faults.length > 0 && now - since > SUDDEN_TIMES * slowestUsual(tally.allowance, tally.usual);
    if (!tally.usual || (!bad && !isLate && !isSudden)) tally.usual = withUsualDelay(tally.usual, since, now);
    this.#watchBacklog();
  }

  /** A trouble without failures is over when its last unit is done and no other is open. */
  #serveLate(trouble: TroubleDraft): void {
    trouble.badUntil = this.#moment.now;
    const wasDraining = this.#moment.now - (trouble.lateDoneAt ?? -Infinity) <= this.limit;
    if (wasDraining || !this.#isOver(trouble)) trouble.lateDoneAt = this.#moment.now;
    if (trouble.waiting > 0 || trouble.failed > 0 || this.tally.pending.size > 0) return;
    trouble.recovery ??= { since: this.#moment.now, at: this.#moment.now };
    trouble.provedSince ??= this.#moment.now;
  }

  /** @param wrongFrom when the units began to go wrong: their offer if they waited too long, or else their failure */
  #countBad(since: Nanoseconds, count: number, wrongFrom = since): TroubleDraft {
    const trouble = (this.tally.trouble ??= this.#beginTrouble(since, wrongFrom));
    countBad(trouble, since, count);
    return trouble;
  }

  #beginTrouble(since: Nanoseconds, wrongFrom: Nanoseconds): TroubleDraft {
    const { backlog, served, outages, allowance, usual } = this.tally;
    const { now, faults, window } = this.#moment;
    const began = this.#isGrowing ? Math.min(since, backlog.calm.time) : since;
    // Units that a fault destroys may have waited for long without being late, so their trouble begins at the fault.
    const destroying = faults.findLast(({ time, isRepair }) => time === now && !isRepair);
    const cause = destroying ?? causeOfTrouble(faults, began, began + slowestUsual(allowance, usual));
    const isExplained = cause !== null && !cause.isRepair && since - cause.time <= Math.max(this.limit, window);
    const first = isExplained || this.#isGrowing ? began : wrongFrom;
    const from = Math.max(first, cause?.time ?? 0, outages.at(-1)?.outage.to ?? 0);
    this.tally.troubles++;
    return beginTrouble(from, cause, isExplained || served === 0);
  }

  /** Changes the counts of the outage in which units turned bad. */
  #correctOutage(bad: Verdict, failed: number, late: number): void {
    const trouble = this.#lastingTrouble(bad);
    if (trouble) {
      trouble.failed += failed;
      trouble.late += late;
      return;
    }
    const { outages } = this.tally;
    const at = outages.findLastIndex((past) => past.trouble === bad.trouble);
    if (at < 0) return;
    const { outage } = outages[at]!;
    this.tally.outages = outages.with(at, {
      trouble: bad.trouble,
      outage: { ...outage, failed: outage.failed + failed, late: outage.late + late },
    });
  }
}
