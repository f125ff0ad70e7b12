/**
 * The statistics of one group of clients or consumers: counts and delays of its units of work (requests or messages),
 * and the health state derived from them.
 */
import { countAt, noCounts, withCount, type Counts } from '../../util/counts.ts';
import { emptyTable, tableFirst, tableRemove, tableSet, type Table } from '../../util/table.ts';
import type { Nanoseconds } from '../time.ts';
import {
  countArrival,
  emptyBacklog,
  isCalm,
  isGrowing,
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
  WINDOWS_TO_FORGET,
  type Answer,
  type Fault,
  type Outage,
  type Trouble,
  type TroubleDraft,
} from './trouble.ts';
import { overdueLimit, slowestUsual, withUsualDelay, type Allowance, type UsualDelay } from './usual-delay.ts';

/**
 * Running totals of requests or messages. `delays` covers those that completed, and those that failed by a timeout or
 * while overdue.
 */
export type Totals = {
  readonly offered: number;
  readonly done: number;
  readonly failed: number;
  readonly delays: DelaySamples;
};

export const noTotals: Totals = { offered: 0, done: 0, failed: 0, delays: noDelays };

/**
 * Marks a request or message as overdue or failed. `at` is when that happened, and `trouble` is the id of the streak of
 * failures (`Trouble`) to which it belongs.
 */
export type Verdict = { readonly at: Nanoseconds; readonly trouble: number };

/**
 * `count` identical requests or messages submitted together at `since`, such as one message for several receivers.
 * `bad` is set once they are overdue or have failed.
 */
export type Units = {
  readonly key: string;
  readonly since: Nanoseconds;
  readonly count: number;
  readonly bad: Verdict | null;
};

export type Tally = Totals & {
  readonly allowance: Allowance;
  readonly usual: UsualDelay | null;
  /** The unfinished requests or messages that are not overdue yet, oldest first. */
  readonly pending: Table<Units>;
  readonly backlog: Backlog;
  /**
   * How often a request or message was completed, or handed over to another group's statistics. `servedAt` is
   * when that last happened, and `pauseMax` is the longest interval between two such events.
   */
  readonly served: number;
  readonly servedAt: Nanoseconds | null;
  readonly pauseMax: Nanoseconds;
  /** Some of the answers in time to requests that are newer than the oldest pending one, in order. */
  readonly overtakers: readonly Answer[];
  readonly offersUnserved: number;
  readonly firstOfferedAt: Nanoseconds;
  readonly lastOfferedAt: Nanoseconds;
  /**
   * The current streak of failed or overdue requests, if any. `troubles` is the number of streaks so far, and serves as
   * the current streak's id. `outages` has the earlier streaks that were bad enough to be an outage.
   */
  readonly trouble: Trouble | null;
  readonly troubles: number;
  readonly outages: readonly { readonly trouble: number; readonly outage: Outage }[];
  /** For the sliding window: the running totals at the start of each recent time slot in which something happened. */
  readonly slots: readonly (Totals & { readonly slot: number })[];
  /** The number of requests or messages submitted in each time window. `failedIn` counts how many of them failed. */
  readonly offeredIn: Counts;
  readonly failedIn: Counts;
};

/** The sliding window is divided into this many time slots, and advances one slot at a time. */
export const SLOTS = 10;
/**
 * Distinguishes a stall from overload, in which requests are still answered, only late. A stall needs a period without
 * answers that is this many times the longest gap seen between two late answers.
 */
const STALLED_PAUSES = 4;
/**
 * After an intervention, a delay above this multiple of the longest normal delay is left out of the baseline latency.
 * Otherwise a fault would raise the threshold at which requests count as overdue.
 */
const SUDDEN_TIMES = 2;
/** An outage that ends before it shows has its end to this fraction of a window, or of the longest wait. */
const OVERTAKER_STEPS = 50;
/** A group of clients or consumers counts as idle after a silence of this many times its mean time between arrivals. */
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
    overtakers: [],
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

/**
 * Requests are counted per time window, in at most this many windows. If a run goes far beyond its planned end, all
 * later requests are counted in the last window.
 */
const WINDOWS_MAX = 4096;

export function windowIndex(time: Nanoseconds, window: Nanoseconds): number {
  return Math.min(WINDOWS_MAX - 1, Math.floor(time / window));
}

/** A table key that sorts requests or messages by their start time. */
const placeInLine = ({ since, key }: Units): string => String(since).padStart(16, '0') + key;

/** A mutable copy of the statistics of one group of clients or consumers, used to process one event or to read them. */
export class TallyDraft {
  readonly tally: { -readonly [Field in keyof Tally]: Tally[Field] } & {
    backlog: BacklogDraft;
    trouble: TroubleDraft | null;
  };
  readonly #moment: Moment;

  /**
   * Copies the statistics, and updates them to the current time.
   * @param markOverdue called for each request or message that has become overdue since the last update
   */
  constructor(before: Tally, moment: Moment, markOverdue: (key: string, bad: Verdict) => void) {
    const { size, sinceSum, variance, burst, calm } = before.backlog;
    // Copy field by field: this runs twice for every request or message, and a spread costs ten times as much.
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
      overtakers: before.overtakers,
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

  /** How long an unfinished request or message may currently wait before it is overdue. */
  get limit(): Nanoseconds {
    return overdueLimit(this.tally, this.#moment.now, this.#moment.faults.at(-1)?.time ?? 0);
  }

  /**
   * Whether the start-up grace period for elections and connections still applies: it has not run out, nothing has been
   * served yet, and there has been no intervention.
   */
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

  /**
   * When the current health state began: when the group stalled, began to fail or fall behind, or recovered. Null if
   * the group has never had a problem.
   */
  get stateSince(): Nanoseconds | null {
    const { trouble, servedAt, backlog, allowance, usual } = this.tally;
    if (!trouble?.isOutage || this.#isOver(trouble)) {
      return this.#isGrowing ? backlog.calm.time : (this.outages.at(-1)?.to ?? null);
    }
    if (!this.#isStalled(trouble)) return trouble.from;
    // A stall that a fault brings about begins with the fault, not with the last answer before it.
    const silent = Math.max(trouble.unansweredSince, servedAt ?? 0);
    const cause = causeOfTrouble(this.#moment.faults, silent, silent + slowestUsual(allowance, usual));
    return Math.max(silent, cause?.time ?? 0);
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

  /**
   * Records the completion of one request or message out of `units`, such as the delivery to one of several receivers.
   */
  complete(units: Units, planned: Nanoseconds): void {
    this.#close(units, 1);
    this.#countDone(units.since - planned);
    this.#serve(units);
  }

  rename(units: Units, key: string): void {
    if (units.bad) return;
    const renamed = { key, since: units.since, count: units.count, bad: null };
    this.tally.pending = tableSet(tableRemove(this.tally.pending, placeInLine(units)), placeInLine(renamed), renamed);
  }

  /**
   * Moves unfinished messages out of this group's counts, because other groups track them from now on. For this group's
   * health they count as served. Overdue ones leave its outage's count too, or the merged outage would have them twice.
   */
  passOn(units: Units): void {
    this.withdraw(units);
    this.#serve(units);
    if (units.bad) this.#correctOutage(units.bad, 0, -units.count);
  }

  /** Removes unfinished requests or messages from the counts, as if they had never been submitted. */
  withdraw(units: Units): void {
    this.#close(units, units.count);
    this.#countOffered(units.since, -units.count);
    this.tally.offersUnserved = Math.max(0, this.tally.offersUnserved - 1);
  }

  /** Records that `count` of these unfinished requests or messages have failed. */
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

  /**
   * Undoes the failure of `count` messages that were counted as lost but have turned up. If `isDone` they count as
   * completed; otherwise they are removed from this group's counts, because other groups track them from now on.
   */
  revive({ since, bad }: Units, count: number, isDone: boolean): void {
    this.#countFailed(since, -count);
    this.#correctOutage(bad!, -count, isDone ? count : 0);
    if (isDone) this.#countDone(since);
    else this.#countOffered(since, -count);
  }

  /**
   * Counts a packet, for protocols that are measured by packets instead of requests or messages. Packets do not affect
   * the health state.
   * @param delay null if the packet was dropped
   */
  countPacket(delay: Nanoseconds | null): void {
    const { tally } = this;
    tally.offered++;
    if (delay === null) tally.failed++;
    else this.#countDone(this.#moment.now - delay);
  }

  /**
   * Called at an intervention. If the current streak of failures is over, closes it, so that the next failure starts a
   * new outage. Otherwise resets the streak's count of successes, because the intervention may change the failure rate.
   */
  expectChange(): void {
    const { trouble } = this.tally;
    if (!trouble) return;
    if (trouble.isOutage ? this.#isOver(trouble) : trouble.waiting === 0) this.#endTrouble(trouble);
    else trouble.good = 0;
  }

  /**
   * Ends the current streak of failures early, because a run with few requests may never have enough successes to prove
   * a recovery. Call this only when reading the statistics, not while processing an event. All of these must hold:
   * - No request succeeded in the middle of the streak, and none is unfinished.
   * - The cluster has since elected a leader or reached a decision (at `agreedAt`), and a request completed after that.
   * @param isFinal no more requests follow, so no completion is needed; for example, the transaction was aborted
   */
  assumeRecovery(agreedAt: Nanoseconds, isFinal: boolean): void {
    const { trouble, pending, servedAt } = this.tally;
    if (!trouble || trouble.from >= agreedAt || trouble.good + trouble.waiting + pending.size > 0) return;
    if (isFinal || (trouble.unanswered === 0 && (servedAt ?? 0) >= agreedAt)) this.#endTrouble(trouble);
  }

  #beginSlot(): void {
    const { slots, offered, done, failed, delays } = this.tally;
    // A slot holds its last instant and not its first: a window with both ends would count periodic work once too often.
    const slot = Math.ceil((this.#moment.now * SLOTS) / this.#moment.window) - 1;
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
    const isForgotten =
      (trouble.goodInARow >= GOOD_TO_FORGET ||
        this.#moment.now - trouble.badUntil > WINDOWS_TO_FORGET * this.#moment.window) &&
      this.#isOver(trouble);
    // The group has gone idle, so no successes will come to prove a recovery. End the streak of failures anyway, unless
    // it is an outage and nothing was answered after its last failure, or only other copies of a failed message.
    const endsBadly = trouble.unanswered > 0 || (trouble.late === 0 && trouble.recovery?.since === trouble.badSince);
    const hasRunOut = this.#isIdle && trouble.waiting === 0 && !(trouble.isOutage && endsBadly);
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
   * Whether a streak of failures has ended: enough requests in a row succeeded, no earlier request is still pending and
   * could fail, and no backlog of overdue requests is still draining.
   */
  #isOver({ provedSince, waiting, lateDoneAt }: Trouble): boolean {
    if (provedSince === null) return false;
    const isDraining = waiting > 0 && lateDoneAt !== null && this.#moment.now - lateDoneAt <= this.limit;
    return !isDraining && (tableFirst(this.tally.pending)?.value.since ?? Infinity) >= provedSince;
  }

  /**
   * Whether requests go unanswered and nothing has been served for too long. A group with no waiting or new requests is
   * not stalled: it has nothing to do.
   */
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

  /**
   * Whether no request is pending, and none has arrived or been served recently. "Recently" means within the sliding
   * window, or within `gaps` times the mean time between arrivals if that is longer.
   */
  #isQuietFor(gaps: number): boolean {
    const { pending, offered, firstOfferedAt, lastOfferedAt, servedAt } = this.tally;
    const gap = (lastOfferedAt - firstOfferedAt) / Math.max(1, offered - 1);
    const quiet = this.#moment.now - Math.max(lastOfferedAt, servedAt ?? 0);
    return pending.size === 0 && quiet > Math.max(this.#moment.window, gaps * gap);
  }

  /** The time of a request that waits nowhere. Before the first answer, no wait counts as queueing. */
  get #serviceTime(): Nanoseconds {
    const { allowance, usual } = this.tally;
    return usual ? Math.max(allowance.needs, usual.fastest) : Infinity;
  }

  get #isGrowing(): boolean {
    return isGrowing(this.tally.backlog, this.#moment.now, this.#serviceTime);
  }

  /**
   * While the backlog is stable, saves it as the baseline for measuring growth. While it grows, resets the normal
   * delays to the baseline's, so that rising delays do not raise the threshold at which requests count as overdue.
   */
  #watchBacklog(): void {
    const { tally } = this;
    const { backlog, usual } = tally;
    const { size, variance, calm } = backlog;
    const { now } = this.#moment;
    if (isCalm(backlog, now, this.#serviceTime)) backlog.calm = { time: now, size, variance, usual };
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

  /**
   * The current streak of failures, if the failed or overdue request `bad` is part of it; null if `bad` is null or its
   * streak has ended.
   */
  #lastingTrouble(bad: Verdict | null): TroubleDraft | null {
    return bad?.trouble === this.tally.troubles ? this.tally.trouble : null;
  }

  /** Removes `count` of these requests or messages from the bookkeeping of unfinished work. */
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
    if (!bad) this.#keepOvertaker(since);
    if (trouble) countDone(trouble, since, now, bad === null);
    if (trouble && trouble === this.#lastingTrouble(bad)) this.#serveLate(trouble);
    const isLate = trouble !== null && trouble.isOutage && trouble.late > 0 && !this.#isOver(trouble);
    const isSudden =
      this.#moment.faults.length > 0 && now - since > SUDDEN_TIMES * slowestUsual(tally.allowance, tally.usual);
    if (!tally.usual || (!bad && !isLate && !isSudden)) tally.usual = withUsualDelay(tally.usual, since, now);
    this.#watchBacklog();
  }

  #keepOvertaker(since: Nanoseconds): void {
    const { overtakers, pending } = this.tally;
    const { now, window } = this.#moment;
    const step = since - (overtakers.at(-1)?.since ?? -Infinity);
    if (step <= window / OVERTAKER_STEPS) return;
    const oldest = tableFirst(pending)?.value.since ?? Infinity;
    if (oldest >= since || step <= (since - oldest) / OVERTAKER_STEPS) return;
    this.tally.overtakers = [...overtakers.filter((answer) => answer.since > oldest), { since, at: now }];
  }

  /**
   * Records that an overdue request has completed. A streak in which requests were only late, and none failed, is over
   * once no request is unfinished.
   */
  #serveLate(trouble: TroubleDraft): void {
    trouble.badUntil = this.#moment.now;
    const wasDraining = this.#moment.now - (trouble.lateDoneAt ?? trouble.recovery?.at ?? -Infinity) <= this.limit;
    if (wasDraining || !this.#isOver(trouble)) trouble.lateDoneAt = this.#moment.now;
    // Work that has only just begun is no backlog.
    const oldest = tableFirst(this.tally.pending)?.value.since ?? Infinity;
    if (trouble.waiting > 0 || trouble.failed > 0 || this.#moment.now - oldest > this.tally.allowance.needs) return;
    trouble.recovery ??= { since: this.#moment.now, at: this.#moment.now };
    trouble.provedSince ??= this.#moment.now;
  }

  /**
   * Adds failed or overdue requests to the current streak of failures, starting a streak if there is none.
   * @param wrongFrom when the problem began: the requests' start time if they waited too long, otherwise the time of
   * failure
   */
  #countBad(since: Nanoseconds, count: number, wrongFrom = since): TroubleDraft {
    const trouble = (this.tally.trouble ??= this.#beginTrouble(since, wrongFrom));
    countBad(trouble, since, count, this.tally.overtakers);
    return trouble;
  }

  #beginTrouble(since: Nanoseconds, wrongFrom: Nanoseconds): TroubleDraft {
    const { backlog, served, outages, allowance, usual } = this.tally;
    const { now, faults, window } = this.#moment;
    const began = this.#isGrowing ? Math.min(since, backlog.calm.time) : since;
    // A fault injected at this very instant is the cause. It may destroy requests that were submitted long ago and were
    // not overdue, so the streak of failures starts at the fault, not at their submission.
    const destroying = faults.findLast(({ time, isRepair }) => time === now && !isRepair);
    const cause = destroying ?? causeOfTrouble(faults, began, began + slowestUsual(allowance, usual));
    const isExplained = cause !== null && !cause.isRepair && since - cause.time <= Math.max(this.limit, window);
    const first = isExplained || this.#isGrowing ? began : wrongFrom;
    const from = Math.max(first, cause?.time ?? 0, outages.at(-1)?.outage.to ?? 0);
    this.tally.troubles++;
    return beginTrouble(from, cause, isExplained || served === 0);
  }

  /** Adds `failed` and `late` to the counts of the failure streak or past outage to which the request `bad` belongs. */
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
