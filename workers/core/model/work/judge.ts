/**
 * Judges one group's health by its units of work; faults only date and divide its outages. A unit is bad if it fails
 * or misses its deadline. Units wait in a queue (`line`) until they have ended or are overdue, and are then scored and
 * forgotten, so memory is bounded by the units offered within one deadline.
 */
import {
  emptyTable,
  tableChunks,
  tableFirst,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../util/table.ts';
import { SECOND, type Nanoseconds } from '../time.ts';
import { hasFaultBetween, type Fault } from './outages.ts';
import { isGrowing } from './queue.ts';
import {
  closed,
  closedAtStop,
  isOver,
  noScore,
  outagesOf,
  recounted,
  withBad,
  withGood,
  withSilence,
  withStuck,
  type BadUnits,
  type GroupOutage,
  type Score,
} from './score.ts';

/** The default deadline, in mean unloaded times. At 10, constant work at 70% load would raise alarms. */
const TIMES_MEAN = 20;
/** Work with a heavy tail gets this many times its 99th percentile. */
const TIMES_P99 = 5;
/** The minimum deadline. Brokers have timers of their own that take nearly this long. */
export const DEADLINE_MIN = SECOND;
/** A group counts as having stopped after a silence of this many of its mean gaps between offers. */
const SILENT_GAPS = 10;

/** A group's timing parameters from the scenario. They are fixed for the run. */
export type Terms = {
  /** The time that a slow unit takes without queueing. */
  readonly unloaded: Nanoseconds;
  readonly unloadedMean: Nanoseconds;
  /** The deadline, if the scenario states one. */
  readonly overdueAfter: Nanoseconds | null;
  /** The end of the start-up time for elections and routes. The first completed unit ends it sooner. */
  readonly startup: Nanoseconds;
  /** Nobody waits for these units, so a failure is not bad, but a backlog is. */
  readonly isAsync: boolean;
};

/** `count` units that were offered together at `since`. `place` is their key in `History.line`. */
export type Units = { readonly place: string; readonly since: Nanoseconds; readonly count: number };

/** `lost`: failed at a known moment, by a drop or a crash. `gone`: neither good nor bad. */
export type Ending = 'done' | 'failed' | 'lost' | 'gone';

/** `doneBefore`: the time of the group's last completion before these units ended. */
type Ended = Units & { readonly how: Ending; readonly end: Nanoseconds; readonly doneBefore: Nanoseconds | null };

/** The record of a group's units. The `record…` functions mutate it. */
export type History = {
  terms: Terms;
  faults: readonly Fault[];
  /** The units that are not scored yet, in the order in which they were offered. */
  line: Table<Units | Ended>;
  score: Score;
  /** The score if all slow units since the last quick one counted as bad; null if there are none. */
  strictScore: Score | null;
  offers: number;
  open: number;
  /** The open units that have left `line`, being overdue. */
  overdue: number;
  firstOfferedAt: Nanoseconds;
  lastOfferedAt: Nanoseconds;
  lastEndAt: Nanoseconds;
  lastDoneAt: Nanoseconds | null;
  lastOverdueEndAt: Nanoseconds;
  /** No unit's time towards its deadline starts before this. */
  startedAt: Nanoseconds;
};

export function emptyHistory(terms: Terms, now: Nanoseconds): History {
  return {
    terms,
    faults: [],
    line: emptyTable(),
    score: noScore,
    strictScore: null,
    offers: 0,
    open: 0,
    overdue: 0,
    firstOfferedAt: now,
    lastOfferedAt: now,
    lastEndAt: now,
    lastDoneAt: null,
    lastOverdueEndAt: 0,
    startedAt: terms.overdueAfter === null ? terms.startup : 0,
  };
}

/** Copies field by field, so that all histories have one hidden class. */
export function copyHistory(history: Readonly<History>): History {
  return {
    terms: history.terms,
    faults: history.faults,
    line: history.line,
    score: history.score,
    strictScore: history.strictScore,
    offers: history.offers,
    open: history.open,
    overdue: history.overdue,
    firstOfferedAt: history.firstOfferedAt,
    lastOfferedAt: history.lastOfferedAt,
    lastEndAt: history.lastEndAt,
    lastDoneAt: history.lastDoneAt,
    lastOverdueEndAt: history.lastOverdueEndAt,
    startedAt: history.startedAt,
  };
}

export function deadlineOf({ overdueAfter, unloaded, unloadedMean }: Terms): Nanoseconds {
  return overdueAfter ?? Math.max(DEADLINE_MIN, TIMES_MEAN * unloadedMean, TIMES_P99 * unloaded);
}

function ageOf({ startedAt }: History, { since }: Units, time: Nanoseconds): Nanoseconds {
  return time - Math.max(since, startedAt);
}

export function isOverdue(history: History, units: Units, time: Nanoseconds): boolean {
  return ageOf(history, units, time) > deadlineOf(history.terms);
}

/** Whether all units offered up to a time are scored, and no outage is building up. */
export function isClearUntil({ score, strictScore, line }: History, time: Nanoseconds): boolean {
  return score.points === 0 && strictScore === null && (tableFirst(line)?.value.since ?? Infinity) > time;
}

const countUnits = (all: readonly Units[]): number => all.reduce((sum, { count }) => sum + count, 0);

const hasEnded = (units: Units | Ended): units is Ended => 'how' in units;

function isQuick(history: History, units: Units | Ended): boolean {
  const limit = Math.max(DEADLINE_MIN, history.terms.unloaded);
  return hasEnded(units) && units.how === 'done' && ageOf(history, units, units.end) <= limit;
}

/** Whether no unit is pending, and none has been offered or has ended for a long time. */
function isQuiet({ open, offers, firstOfferedAt, lastOfferedAt, lastEndAt }: History, now: Nanoseconds): boolean {
  const gaps = (lastOfferedAt - firstOfferedAt) * Math.min(1, SILENT_GAPS / Math.max(1, offers));
  return open === 0 && now - lastEndAt > Math.max(DEADLINE_MIN, gaps);
}

/** The score of a group that has stopped offering work: its outage ends with its last unit. */
function scoreAtStop({ score, lastDoneAt, lastOverdueEndAt, lastEndAt }: History): Score {
  return closedAtStop(withSilence(score, lastDoneAt, lastEndAt), lastEndAt, lastOverdueEndAt);
}

/** Closes an outage that is over if a fault lies between its end and new harm at `from`: that is another outage. */
function closeIfNewFault({ faults }: History, score: Score, from: Nanoseconds): Score {
  const end = score.outage?.to ?? Infinity;
  return isOver(score) && faults.some(({ time }) => end <= time && time <= from) ? closed(score, end) : score;
}

/** Adds bad units. After a deadline of good work and a new fault, the stray ones before do not date their outage. */
function scoredAsBad(history: History, score: Score, units: BadUnits): Score {
  const { stretch, outage } = score;
  const followsStrays =
    stretch !== null &&
    outage === null &&
    stretch.all > stretch.bad &&
    units.from - stretch.until > deadlineOf(history.terms) &&
    hasFaultBetween(history.faults, stretch.until, units.from);
  return withBad(closeIfNewFault(history, score, units.from), units, followsStrays);
}

/** Of the faults that units have met, the one at which all work stopped, or else the first. */
function findBlamed(met: readonly Fault[], lastDoneAt: Nanoseconds | null, end: Nanoseconds): Fault | undefined {
  if (lastDoneAt === null || end - lastDoneAt <= DEADLINE_MIN) return met[0];
  const distance = ({ time }: Fault): Nanoseconds => Math.abs(time - lastDoneAt);
  return met.toSorted((a, b) => distance(a) - distance(b))[0];
}

/** The time from which bad units count as an outage: when they were due, or when a later break hit them. */
function findDue({ terms, faults, lastDoneAt }: History, { since }: Units, end: Nanoseconds): Nanoseconds {
  const deadline = deadlineOf(terms);
  const latest = Math.min(end, since + deadline);
  const met = faults.filter(({ time, isRepair }) => !isRepair && since - deadline <= time && time <= latest);
  const blamed = findBlamed(met, lastDoneAt, latest);
  return Math.min(latest, Math.max(since + terms.unloaded, blamed?.isBreak ? blamed.time : 0));
}

/** The score after adding units that have ended or are late. Pending units count as late. */
function scored(history: History, score: Score, units: Units | Ended, isLate: boolean, now: Nanoseconds): Score {
  const { since: at, count } = units;
  if (!hasEnded(units)) {
    const due = findDue(history, units, now);
    const hasHung = isOverdue(history, units, now) && (history.lastDoneAt ?? 0) <= at;
    return scoredAsBad(history, score, { at, from: due, waitedUntil: now, count, how: 'late', hasHung });
  }
  const { how, end, doneBefore } = units;
  if (how === 'gone') return score;
  if (how === 'done' && !isLate) {
    const heldFor = ageOf(history, units, end) - history.terms.unloaded;
    return withGood(withSilence(score, doneBefore, end), { end, heldFor, count });
  }
  const from = how === 'lost' ? end : findDue(history, units, end);
  const next = scoredAsBad(history, score, {
    at,
    from,
    waitedUntil: end,
    count,
    how: how === 'done' ? 'queued' : 'failed',
    hasHung: false,
  });
  return how === 'done' ? withSilence(next, doneBefore, end) : next;
}

/** Scores the oldest units while they have ended or are overdue. Call this first whenever time has advanced. */
export function advance(history: History, now: Nanoseconds): void {
  for (let head; (head = tableFirst(history.line)?.value);) {
    const isLate = !hasEnded(head);
    if (isLate && !isOverdue(history, head, now)) return;
    const strictScore = history.strictScore ?? history.score;
    history.strictScore = isQuick(history, head) ? null : scored(history, strictScore, head, true, now);
    history.score = scored(history, history.score, head, isLate, now);
    history.line = tableRemove(history.line, head.place);
    if (isLate) history.overdue += head.count;
  }
}

const [WORD, TWO_WORDS, THREE_WORDS] = [0x1_0000, 0x1_0000_0000, 0x1_0000_0000_0000];

/** A key that sorts by time, then by number. Each character holds 16 bits: decimal digits would be far slower. */
function placeOf(time: Nanoseconds, number: number): string {
  return String.fromCharCode(time / THREE_WORDS, time / TWO_WORDS, time / WORD, time, number / WORD, number);
}

/** Whether work after a silence ends the old outage: the last unit was done, or a fault or repair has come since. */
function beginsAfresh(history: History, now: Nanoseconds): boolean {
  const { lastDoneAt, lastEndAt, faults } = history;
  return isQuiet(history, now) && (lastDoneAt === lastEndAt || faults.some(({ time }) => time >= lastEndAt));
}

/** @returns the units' key in `History.line` */
export function recordOffer(history: History, since: Nanoseconds, count: number): string {
  if (history.score.outage && beginsAfresh(history, since)) changeScores(history, () => scoreAtStop(history));
  const place = placeOf(Math.max(0, since), history.offers);
  history.line = tableSet(history.line, place, { place, since, count });
  history.offers += count;
  history.open += count;
  history.lastOfferedAt = Math.max(history.lastOfferedAt, since);
  return place;
}

/** Records that `count` of these open units have ended. */
export function recordEnd(history: History, units: Units, count: number, ending: Ending, now: Nanoseconds): void {
  const { place, since } = units;
  const { lastDoneAt: doneBefore } = history;
  const hasFailed = ending === 'failed' || ending === 'lost';
  const isInLine = tableGet(history.line, place) !== undefined;
  if (isInLine) {
    const left = units.count - count;
    const how = hasFailed && history.terms.isAsync ? 'gone' : ending;
    const ended = { place: left === 0 ? place : `${place} ${left}`, since, count, how, end: now, doneBefore };
    if (left > 0) history.line = tableSet(history.line, place, { place, since, count: left });
    history.line = tableSet(history.line, ended.place, ended);
  } else if (ending !== 'gone') {
    history.lastOverdueEndAt = now;
    if (hasFailed) recount(history, since, count, -count);
    else changeScores(history, (score) => withSilence(score, doneBefore, now));
  }
  history.open -= count;
  if (!isInLine) history.overdue -= count;
  history.lastEndAt = now;
  if (ending === 'done') {
    history.lastDoneAt = now;
    history.startedAt = Math.min(history.startedAt, now);
  }
  advance(history, now);
}

function changeScores(history: History, change: (score: Score) => Score): void {
  history.score = change(history.score);
  history.strictScore &&= change(history.strictScore);
}

/** Corrects an outage's counts of failed and late units. The units stay bad. */
export function recount(history: History, since: Nanoseconds, failed: number, late: number): void {
  changeScores(history, (score) => recounted(score, since, failed, late));
}

export type Verdict = {
  readonly outages: readonly GroupOutage[];
  /** The state outside an outage. */
  readonly otherwise: 'healthy' | 'idle';
  /** The time at which a pending unit becomes overdue: its deadline, or sooner in a queue that grows. */
  readonly overdueAt: (units: Units) => Nanoseconds;
};

/** The open units that have waited longer than `wait`. Only the younger ones are visited: a backlog may be large. */
function countWaiting(history: History, wait: Nanoseconds, now: Nanoseconds): number {
  let count = history.open;
  for (const { values } of tableChunks(history.line, true)) {
    const young = values.filter((units) => ageOf(history, units, now) <= wait);
    count -= countUnits(young.filter((units) => !hasEnded(units)));
    if (young.length < values.length) break;
  }
  return count;
}

/** Whether a growing backlog counts as late already, since the run may end before it reaches the deadline. */
function isLateInAdvance(history: History, now: Nanoseconds): boolean {
  const { terms, offers, open } = history;
  return (
    terms.overdueAfter === null &&
    isGrowing(open, offers) &&
    isGrowing(countWaiting(history, terms.unloaded, now), offers) &&
    countWaiting(history, DEADLINE_MIN, now) > 0
  );
}

/** The overdue units of a history that is advanced to `now`. */
export function countOverdue(history: History, now: Nanoseconds): number {
  return isLateInAdvance(history, now) ? countWaiting(history, history.terms.unloaded, now) : history.overdue;
}

/** The score including the units that are not scored yet, as far as they can be judged. */
function scoreSoFar(history: History, isStrict: boolean, now: Nanoseconds): Score {
  const line = tableValues(history.line);
  const lastQuick = line.findLastIndex((units) => isQuick(history, units));
  // Slow units are the beginning of an overload, but not of a standstill.
  const isOverloaded = isStrict && now - (history.lastDoneAt ?? now) <= deadlineOf(history.terms);
  let score = isOverloaded && lastQuick < 0 ? (history.strictScore ?? history.score) : history.score;
  let hasUndecided = false;
  for (const [index, units] of line.entries()) {
    const isOpen = !hasEnded(units);
    const isLate = isStrict && (isOpen ? ageOf(history, units, now) > history.terms.unloaded : index > lastQuick);
    // A unit that has overtaken an undecided one does not prove a recovery.
    const provesNothing = hasUndecided && score.outage !== null && !isLate && !isOpen && units.how === 'done';
    if (isOpen && !isLate) hasUndecided = true;
    else if (!provesNothing) score = scored(history, score, units, isLate, now);
  }
  const overtaken = line.slice(0, lastQuick + 1);
  const stuck = overtaken.filter((units) => !hasEnded(units) && ageOf(history, units, now) > history.terms.unloaded);
  return withStuck(closeIfNewFault(history, score, now), countUnits(stuck), countUnits(overtaken));
}

/** The verdict on a group, whose history is advanced to `now`. */
export function judge(history: Readonly<History>, now: Nanoseconds): Verdict {
  const { terms, offers, lastDoneAt, startedAt } = history;
  const isStrict = isLateInAdvance(history, now);
  const hasStopped = isQuiet(history, now);
  return {
    outages: outagesOf(hasStopped ? scoreAtStop(history) : scoreSoFar(history, isStrict, now), lastDoneAt, now),
    // Packets are done without an offer, and are no work.
    otherwise: offers === 0 || lastDoneAt === null || hasStopped ? 'idle' : 'healthy',
    overdueAt: ({ since }) => Math.max(since, startedAt) + (isStrict ? terms.unloaded : deadlineOf(terms)),
  };
}
