/**
 * Weighs the measured harms by how often they happen.
 *
 * Each combination of failures has a factor of the availability. That of one failure is the share of the work that it
 * spares. That of several corrects the factors of their subsets, by inclusion and exclusion, to what was measured with
 * all of them down. A combination that was not tried has the factor 1, which takes its failures as independent. So
 * series, parallel and k of n come out as their formulas say.
 */
import type {
  Availability,
  AvailabilityGap,
  AvailabilityPlan,
  FailureCost,
  GroupAvailability,
  GroupSample,
  TrialSample,
} from '../../../core/contract/availability.ts';
import { parseExpectation, judgeExpectations } from '../../../core/model/expectation.ts';
import type { StatedFailure } from '../../../core/model/stated-failures.ts';
import { sum } from '../../../core/util/list.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { Combinations, listSubsets, type Combination } from './combinations.ts';
import { Harm } from './harm.ts';

export const MINUTES_PER_MONTH = 43_200;

export type Tried = { readonly combination: Combination; readonly samples: readonly TrialSample[] };

/** The shares of a group's work that a combination costs, and by which chance may have moved that either way. */
export type Cost = Tried & { readonly share: number; readonly margin: number };

const withinShares = (value: number): number => Math.min(1, Math.max(0, value));
/** No factor is 0, by which another could not be divided. */
const logOfRest = (share: number): number => Math.log1p(-Math.min(1 - 1e-12, share));

/** @returns for each tried combination, the logarithm of its factor for all its choices of targets */
function findLogFactors(tried: readonly Tried[], combinations: Combinations, harm: Harm): number[] {
  const samplesOf = new Map(tried.map(({ combination, samples }) => [String(combination), samples]));
  const [shares, logs] = [new Map<string, number>(), new Map<string, number>()];
  const addedShare = (combination: Combination): number =>
    getOrInsert(shares, String(combination), () => {
      const lengthS = combinations.lengthOf(combination);
      const signed = (some: Combination): number =>
        (-1) ** (combination.length - some.length) * harm.of(samplesOf.get(String(some))!, lengthS).value;
      return combinations.rateOf(combination) * sum(listSubsets(combination).slice(1).map(signed));
    });
  const logFactor = (combination: Combination): number =>
    getOrInsert(logs, String(combination), () => {
      const subsets = listSubsets(combination).slice(1);
      return logOfRest(sum(subsets.map(addedShare))) - sum(subsets.slice(0, -1).map(logFactor));
    });
  return tried.map(({ combination }) =>
    combination.length === 0
      ? logOfRest(harm.healthy.value)
      : combinations.countOf(combination) * logFactor(combination),
  );
}

export class Estimate {
  readonly combinations: Combinations;
  readonly #plan: AvailabilityPlan;
  readonly #stated: readonly StatedFailure[];
  readonly #tried: readonly Tried[];

  /** @param tried the healthy run first, and with each combination all its subsets */
  constructor(plan: AvailabilityPlan, stated: readonly StatedFailure[], tried: readonly Tried[]) {
    this.combinations = new Combinations(plan.classes, stated);
    this.#plan = plan;
    this.#stated = stated;
    this.#tried = tried;
  }

  /** The groups that have work in the healthy run. */
  get groups(): GroupSample['group'][] {
    return this.#tried[0]!.samples[0]!.groups.flatMap(({ group, totals }) => (totals.at(-1)!.judged > 0 ? group : []));
  }

  get next(): Combination[] {
    return this.combinations.listNext(this.#tried.map(({ combination }) => combination));
  }

  #harmOf = (group: GroupSample['group']): Harm =>
    new Harm(group, this.#tried[0]!.samples, this.#plan.terms.baseline.outage !== null);

  /** How often in a second any choice of a combination's targets begins to be down. */
  #rateOf = (combination: Combination): number =>
    this.combinations.countOf(combination) * this.combinations.rateOf(combination);

  listCosts(group: GroupSample['group']): Cost[] {
    const harm = this.#harmOf(group);
    return this.#tried.map(({ combination, samples }) => {
      if (combination.length === 0) {
        return { combination, samples, share: harm.healthy.value, margin: harm.healthy.margin };
      }
      const { value, margin } = harm.of(samples, this.combinations.lengthOf(combination));
      const rate = this.#rateOf(combination);
      return { combination, samples, share: rate * value, margin: rate * margin };
    });
  }

  /** @param minutes for each tried combination. Those of several failures are shared evenly among them */
  #listFailures(minutes: readonly number[]): FailureCost[] {
    const { classes } = this.#plan;
    const costs = this.#stated.map(({ fault, target, everyS, forS }, index) => {
      const partOf = ({ combination }: Tried): number =>
        combination.filter((each) => classes[each]!.stated === index).length / Math.max(1, combination.length);
      const own = classes.filter(({ stated }) => stated === index);
      return {
        fault,
        target,
        everyS,
        forS,
        index,
        isOfEach: own.flatMap(({ failure, targets }) => (failure.kind === 'node' ? targets : [])).length > 1,
        isRegion: own.length > 0 && own.every(({ failure }) => failure.kind === 'region'),
        badMinutesPerMonth: Math.max(0, sum(this.#tried.map((each, at) => partOf(each) * minutes[at]!))),
      };
    });
    return costs.sort((a, b) => b.badMinutesPerMonth - a.badMinutesPerMonth);
  }

  #measure(group: GroupSample['group'], untried: number, isOpenEnded: boolean): GroupAvailability {
    const harm = this.#harmOf(group);
    const logs = findLogFactors(this.#tried, this.combinations, harm);
    const bad = withinShares(-Math.expm1(sum(logs)));
    const minutes = logs.map((log) => (bad > 0 ? (MINUTES_PER_MONTH * bad * log) / sum(logs) : 0));
    const costs = this.listCosts(group);
    const [more = 0, fewer = 0] = ([0, 1] as const).map((side) => {
      const unknownOf = ({ combination, samples }: Tried): number =>
        this.#rateOf(combination) * harm.unknownOf(samples, this.combinations.lengthOf(combination) ?? 0)[side];
      return sum(this.#tried.slice(1).map(unknownOf));
    });
    const unknown = isOpenEnded ? 1 - bad : more + untried;
    return {
      group,
      availability: 1 - bad,
      low: withinShares(1 - bad - unknown - Math.hypot(...costs.map(({ margin }) => margin))),
      high: withinShares(1 - bad + fewer + Math.hypot(...costs.map(({ share, margin }) => Math.min(share, margin)))),
      badMinutesPerMonth: MINUTES_PER_MONTH * bad,
      healthyBadMinutesPerMonth: Math.max(0, minutes[0]!),
      failures: this.#listFailures(minutes),
      unknown,
    };
  }

  /** A gap of a combination is told only where no smaller one has it. */
  #listGaps(): AvailabilityGap[] {
    if (this.#plan.terms.baseline.outage) return [{ kind: 'outage' }];
    const gaps = this.#tried.flatMap(({ combination, samples }): AvailabilityGap[] => {
      const failures = combination.map((index) => this.#plan.classes[index]!.stated);
      const afterS = samples[0]!.unreachedS;
      if (samples.some(({ hasRecovered }) => !hasRecovered)) return [{ kind: 'no-recovery', failures }];
      return afterS === null ? [] : [{ kind: 'unreached', failures, afterS }];
    });
    const failuresOf = (gap: AvailabilityGap) => ('failures' in gap ? gap.failures : []);
    const covers = (a: AvailabilityGap, b: AvailabilityGap): boolean =>
      a.kind === b.kind && failuresOf(a).every((index) => failuresOf(b).includes(index));
    return gaps.filter((gap, at) => !gaps.slice(0, at).some((earlier) => covers(earlier, gap)));
  }

  get result(): Availability {
    const gaps = this.#listGaps();
    const untried = Math.min(1, sum(this.next.map(this.combinations.likelihoodOf)));
    const isOpenEnded = gaps.some(({ kind }) => kind !== 'unreached');
    return {
      groups: this.groups.map((group) => this.#measure(group, untried, isOpenEnded)),
      gaps,
      combinations: this.#tried.filter(({ combination }) => combination.length > 1).length,
      untried,
      isAtPeak: this.#plan.terms.baseline.isWarmed,
    };
  }
}

/** The group that a goal is about: the one that it names, or all clients. */
export function findGoalGroup({ groups }: Availability, goal: string): GroupAvailability | undefined {
  const name = parseExpectation(goal)!.group ?? '';
  return groups.find(({ group }) => group.name === name);
}

/** A goal is met only if it also holds with all the work bad of which nothing is known. */
export function judgeGoals(result: Availability, goals: readonly string[]) {
  return goals.map((text) => {
    const group = findGoalGroup(result, text);
    const [estimated, atWorst] = [0, group?.unknown ?? 0].map(
      (unknown) => judgeExpectations([text], () => group && group.availability - unknown)[0]!,
    );
    return { ...estimated!, met: estimated!.met && atWorst!.met };
  });
}
