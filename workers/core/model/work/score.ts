/**
 * Finds one group's outages from its units of work, in the order in which they were offered: a bad unit adds to a
 * score, a good one takes a little off, and a full score is an outage.
 */
import { extended } from '../../util/json.ts';
import type { Nanoseconds } from '../time.ts';

/** The points that a bad unit adds. A good one takes 1 off, so only failure rates above 4% accumulate. */
const BAD = 25;
/** The number of bad units in a row that make an outage. */
export const ALARM = 5;
const FULL = ALARM * BAD;

export type Span = { readonly from: Nanoseconds; readonly to: Nanoseconds };

/** A sequence of units that begins with a bad one. */
type Stretch = {
  /** When its first and its last bad unit went wrong. */
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  /** When its first and its last bad unit were offered. */
  readonly firstAt: Nanoseconds;
  readonly lastAt: Nanoseconds;
  /** Until when its bad units are known to have waited. */
  readonly waitedUntil: Nanoseconds;
  readonly all: number;
  readonly bad: number;
  /** The bad units by outcome so far. A late one may still be pending. */
  readonly failed: number;
  readonly late: number;
};

/** `to` is null while the outage lasts. `hasStopped`: it has ended only because the work has. */
type Outage = Stretch & { readonly to: Nanoseconds | null; readonly hasStopped?: true };

/** `silence` is its longest period without a completed unit. */
export type GroupOutage = Outage & { readonly silence: Span };

export type Score = {
  readonly points: number;
  /** The units since the score was last 0, and their longest silence. */
  readonly stretch: Stretch | null;
  readonly silence: Span;
  /** The bad units in a row at the stretch's end, if they may be an outage of their own. */
  readonly series: Stretch | null;
  /** The stretch up to the last unit that filled the score. */
  readonly outage: Outage | null;
  readonly past: readonly GroupOutage[];
};

export const noScore: Score = {
  points: 0,
  stretch: null,
  silence: { from: 0, to: 0 },
  series: null,
  outage: null,
  past: [],
};

/** `from`: when the units went wrong. `hasHung`: no unit at all was completed during their whole deadline. */
export type BadUnits = {
  readonly at: Nanoseconds;
  readonly from: Nanoseconds;
  readonly waitedUntil: Nanoseconds;
  readonly count: number;
  /** `queued`: done within their deadline, but held up by a backlog. */
  readonly how: 'failed' | 'late' | 'queued';
  readonly hasHung: boolean;
};

/** `heldFor`: their delay minus the unloaded time. */
type GoodUnits = { readonly end: Nanoseconds; readonly heldFor: Nanoseconds; readonly count: number };

function addBad(stretch: Stretch | null, { at, from, waitedUntil, count, how }: BadUnits): Stretch {
  const before = stretch ?? {
    from,
    until: from,
    firstAt: at,
    lastAt: at,
    waitedUntil,
    all: 0,
    bad: 0,
    failed: 0,
    late: 0,
  };
  return {
    from: Math.min(before.from, from),
    until: Math.max(before.until, from),
    firstAt: Math.min(before.firstAt, at),
    lastAt: Math.max(before.lastAt, at),
    waitedUntil: Math.max(before.waitedUntil, waitedUntil),
    all: before.all + count,
    bad: before.bad + count,
    failed: before.failed + (how === 'failed' ? count : 0),
    late: before.late + (how === 'late' ? count : 0),
  };
}

/** @param beginsSeries if ALARM bad units follow in a row from these on, their outage leaves out the earlier ones */
export function withBad(score: Score, units: BadUnits, beginsSeries: boolean): Score {
  const series = beginsSeries || score.series ? addBad(score.series, units) : null;
  const isAlone = series !== null && series.bad >= ALARM;
  const stretch = isAlone ? series : addBad(score.stretch, units);
  // A hang fills the score at once, because closed-loop clients never have ALARM units pending.
  const points = units.hasHung ? FULL : Math.min(FULL, score.points + BAD * units.count);
  const outage = points === FULL ? extended(stretch, { to: null }) : score.outage;
  return { ...score, points, stretch, series: isAlone ? null : series, outage };
}

/**
 * An outage ends with its first good unit. But that one may have overtaken the others, so the outage goes on while its
 * bad units wait and the next good ones are held up with them.
 */
function endOf(outage: Outage, { end, heldFor }: GoodUnits): Nanoseconds {
  return Math.max(outage.to ?? end, outage.until, Math.min(outage.waitedUntil, outage.lastAt + heldFor));
}

export function withGood(score: Score, units: GoodUnits): Score {
  const { points, stretch, outage } = score;
  const { end, count } = units;
  if (!stretch) return score;
  if (points <= count) return closed(score, end);
  return {
    ...score,
    points: points - count,
    stretch: { ...stretch, all: stretch.all + count },
    series: null,
    outage: outage && !isOver(score) ? { ...outage, to: endOf(outage, units) } : outage,
  };
}

/** An outage's end was luck if, of `all` later units, enough for another have been overtaken and are still `stuck`. */
export function withStuck(score: Score, stuck: number, all: number): Score {
  const wouldFill = BAD * stuck - (all - stuck) >= FULL;
  return score.outage && wouldFill ? { ...score, points: FULL } : score;
}

/** Records that no unit was completed between two times. */
export function withSilence(score: Score, since: Nanoseconds | null, to: Nanoseconds): Score {
  const { stretch, outage, silence } = score;
  if (!stretch || (outage && outage.to !== null)) return score;
  const from = Math.max((since ?? -1) + 1, stretch.from);
  return to - from > silence.to - silence.from ? { ...score, silence: { from, to } } : score;
}

/** Sets the score back to 0. An outage that still lasts ends at `end`. */
export function closed({ outage, silence, past }: Score, end: Nanoseconds): Score {
  if (!outage) return { ...noScore, past };
  const ended = { ...outage, silence, to: outage.to ?? Math.max(outage.until, end) };
  return { ...noScore, past: [...past, ended] };
}

/**
 * Closes the score of work that has stopped at `end`. If too few good units have followed an outage to prove its end,
 * the outage lasts until the last overdue unit ended. If they are no more than lie between two bad ones, until `end`.
 */
export function closedAtStop(score: Score, end: Nanoseconds, lastOverdueEndAt: Nanoseconds): Score {
  const { points, outage } = score;
  if (!outage || isOver(score)) return closed(score, end);
  const goodSince = FULL - points;
  const isGap = goodSince * outage.bad < outage.all;
  const ending = isGap
    ? ({ to: null, hasStopped: true } as const)
    : { to: Math.max(outage.to ?? end, lastOverdueEndAt) };
  return closed({ ...score, outage: { ...outage, ...ending } }, end);
}

/** Changes the counts of a bad unit that was offered at `at` and is already scored, as when a late one times out. */
export function recounted(score: Score, at: Nanoseconds, failed: number, late: number): Score {
  const has = ({ firstAt, lastAt }: Stretch): boolean => firstAt <= at && at <= lastAt;
  const changed = <Row extends Stretch>(row: Row): Row =>
    has(row) ? { ...row, failed: Math.max(0, row.failed + failed), late: Math.max(0, row.late + late) } : row;
  const { stretch, outage, past } = score;
  if (stretch && has(stretch)) return { ...score, stretch: changed(stretch), outage: outage && changed(outage) };
  const index = past.findLastIndex(has);
  return index < 0 ? score : { ...score, past: past.with(index, changed(past[index]!)) };
}

/**
 * Whether the outage is over: so many good units have followed that, at the outage's failure rate, they would have
 * included ALARM bad ones.
 */
export function isOver({ points, outage }: Score): boolean {
  return outage !== null && (FULL - points) * outage.bad >= ALARM * outage.all;
}

export function outagesOf(score: Score, lastDoneAt: Nanoseconds | null, now: Nanoseconds): readonly GroupOutage[] {
  const { outage, past } = score;
  if (!outage) return past;
  if (isOver(score)) return closed(score, now).past;
  const lasting = { ...outage, to: null };
  return [...past, { ...lasting, silence: withSilence({ ...score, outage: lasting }, lastDoneAt, now).silence }];
}
