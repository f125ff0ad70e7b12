/** What one failure of some length costs a group, in bad seconds: seconds in which all its work would be bad. */
import type { GroupSample, Tally, TrialSample } from '../../../core/contract/availability.ts';
import { sum } from '../../../core/util/list.ts';
import { isBeyondChance } from '../../runs/effect/effect.ts';
import { addTallies, keyOfGroup, noTally, shareOf, tallyBetween } from './tally.ts';

/** A measured value, and by how much chance may have moved it. */
export type Measured = { readonly value: number; readonly margin: number };

/** Standard errors for an interval of 95%. */
const Z = 2;
/** The phase of the design's timers moves a reaction by about so many seconds at most. */
const PHASE_S = 10;
/** Hours are drawn from one window, so only a load that differs by four standard errors counts as changed. */
const LOAD_ERRORS = 4;

export const findGroup = ({ groups }: TrialSample, key: string): GroupSample | undefined =>
  groups.find(({ group }) => keyOfGroup(group) === key);

/** The binomial margin, which is 3 in n where none or all are bad. */
function marginOfShare(tally: Tally): number {
  const share = shareOf(tally);
  return Math.min(1, (Z * Math.sqrt(share * (1 - share) * tally.judged + 2.25)) / Math.max(1, tally.judged));
}

/** Bad work comes in bursts, so the scatter of some values may exceed what their counts explain. */
function marginOfMean(values: readonly number[]): number {
  const mean = sum(values) / values.length;
  const variance = sum(values.map((value) => (value - mean) ** 2)) / Math.max(1, values.length - 1);
  // Student's t, for few values.
  return Z * (1 + 1.5 / Math.max(1, values.length - 1)) * Math.sqrt(variance / values.length);
}

/** The last part of a trial, in quarters. */
function listQuarters({ totals }: GroupSample, from: number): Tally[] {
  const quarter = (totals.length - 1 - from) / 4;
  return [0, 1, 2, 3].map((at) => tallyBetween(totals, from + at * quarter, from + (at + 1) * quarter));
}

/** How many times more the work of a second varies than with Poisson arrivals, as where it comes in bursts. */
function dispersionOf(samples: readonly GroupSample[], rate: number): number {
  const counts = samples.flatMap(({ totals }) => totals.slice(1).map(({ judged }, at) => judged - totals[at]!.judged));
  return Math.max(1, sum(counts.map((count) => (count - rate) ** 2)) / counts.length / rate);
}

const addAll = (tallies: readonly Tally[]): Tally => tallies.reduce((a, b) => addTallies(a, b), noTally);

/** One group's work without any failure, beside which each failure's harm is measured. */
export class Harm {
  readonly healthy: Measured;
  readonly #key: string;
  readonly #rate: number;
  readonly #dispersion: number;
  readonly #isBackground: boolean;

  /** @param hasOutage a backlog then takes time to build up, so only the second half counts */
  constructor(group: GroupSample['group'], samples: readonly TrialSample[], hasOutage: boolean) {
    this.#key = keyOfGroup(group);
    this.#isBackground = group.kind === 'background';
    const own = samples.flatMap((sample) => findGroup(sample, this.#key) ?? []);
    const quarters = own.flatMap((each) => listQuarters(each, hasOutage ? each.totals.length / 2 : 0));
    const all = addAll(quarters);
    this.#rate = all.judged / all.seconds;
    this.#dispersion = dispersionOf(own, this.#rate);
    this.healthy = { value: shareOf(all), margin: Math.max(marginOfShare(all), marginOfMean(quarters.map(shareOf))) };
  }

  /**
   * The bad seconds beyond the healthy run's. Users who are stuck send fewer requests, and those count as bad. A
   * consumer gets no message from a request that has failed, and that request is counted already.
   */
  #secondsOf({ seconds, judged, bad }: Tally): number {
    const usual = this.#rate * seconds;
    const hasOtherLoad = Math.abs(judged - usual) > LOAD_ERRORS * Math.sqrt(this.#dispersion * usual);
    const whole = hasOtherLoad ? usual : judged;
    const missing = this.#isBackground || bad <= 0 ? 0 : Math.max(0, whole - judged);
    const { value: share } = this.healthy;
    return whole > 0 && share < 1 ? (seconds * (bad + missing - share * (judged + missing))) / whole / (1 - share) : 0;
  }

  /** How much longer the recovery from a backlog gets with each second of the failure. */
  #growthOf({ totals, recovery, earlierRecovery: earlier }: GroupSample, steadyFromS: number | null): number {
    const rise = earlier ? recovery.bad - earlier.bad : 0;
    if (!earlier || rise <= 0 || !isBeyondChance(rise, recovery.bad + earlier.bad)) return 0;
    return rise / this.#rate / (totals.at(-1)!.seconds - steadyFromS!);
  }

  /** The harm of a failure's start and end, and that of its straight line, with the quarters that gave the slope. */
  #measure(sample: TrialSample, lengthS: number | null) {
    const own = findGroup(sample, this.#key);
    if (!own) return { ends: 0, line: 0, bad: 0, beyondS: 0, quarters: [] };
    const triedS = own.totals.at(-1)!.seconds;
    const beyondS = (lengthS ?? triedS) - triedS;
    // Less piles up in a shorter failure, so it recovers sooner.
    const tried =
      beyondS < -1e-6
        ? addTallies(tallyBetween(own.totals, 0, lengthS!), own.recovery, lengthS! / triedS)
        : addTallies(own.totals.at(-1)!, own.recovery);
    const backlog = this.#growthOf(own, sample.steadyFromS) * Math.max(0, beyondS);
    const quarters = sample.steadyFromS !== null && beyondS > 0 ? listQuarters(own, sample.steadyFromS) : [];
    const steady = addAll(quarters);
    const slope = steady.seconds > 0 ? this.#secondsOf(steady) / steady.seconds : 0;
    const line = slope * (triedS + beyondS);
    const ends = this.#secondsOf(tried) + backlog - slope * triedS;
    return { ends, line, bad: tried.bad - steady.bad, beyondS: Math.max(0, beyondS), quarters };
  }

  /** @param lengthS null: as long as the trials were */
  of(samples: readonly TrialSample[], lengthS: number | null): Measured {
    const measured = samples.map((sample) => this.#measure(sample, lengthS));
    const meanOf = (name: 'ends' | 'line' | 'beyondS' | 'bad') =>
      sum(measured.map((each) => each[name])) / samples.length;
    const quarters = measured.flatMap((each) => each.quarters);
    const ofSlope =
      quarters.length > 0 ? Math.max(marginOfShare(addAll(quarters)), marginOfMean(quarters.map(shareOf))) : 0;
    // One trial meets the design's timers at one phase, and takes half as long to react at another.
    const ends = Math.abs(meanOf('ends'));
    const ofPhase =
      samples.length === 1 ? Math.min(ends / 2, PHASE_S + ends / 20) : marginOfMean(measured.map((each) => each.ends));
    const ofCount = (Z * Math.sqrt((Math.max(0, meanOf('bad')) + 1) / samples.length)) / this.#rate;
    const margin = Math.hypot(ofSlope * meanOf('beyondS'), Math.max(ofPhase, ofCount));
    return { value: Math.max(0, meanOf('ends') + meanOf('line')), margin };
  }

  /** The bad seconds of which it is not known whether they come, and whether they stay away, after a later timer. */
  unknownOf(samples: readonly TrialSample[], lengthS: number): readonly [more: number, fewer: number] {
    const [{ unknownS }] = samples as [TrialSample];
    if (unknownS === 0) return [0, 0];
    const share = Math.min(1, Math.max(0, this.#measure(samples[0]!, lengthS).line / lengthS));
    return [(1 - share) * unknownS, share * unknownS];
  }
}
