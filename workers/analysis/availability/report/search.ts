/** Chooses the trials for a scenario's availability, round by round. The page and the command line run them. */
import type {
  Availability,
  AvailabilityPlan,
  AvailabilityTrial,
  DesignChange,
  TrialSample,
} from '../../../core/contract/availability.ts';
import type { Failure } from '../../../core/contract/weak-spots.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { listGoals, listStatedFailures } from '../../../core/model/stated-failures.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { Combinations, pickTargets, type Combination } from './combinations.ts';
import { Estimate, findGoalGroup, MINUTES_PER_MONTH, type Tried } from './estimate.ts';

/** The simulator's part of the work. */
export type Runner = {
  /** The number of trials that run at a time. */
  readonly size: number;
  plan(scenario: Scenario): Promise<AvailabilityPlan>;
  sample(scenario: Scenario, plan: AvailabilityPlan, trial: AvailabilityTrial): Promise<TrialSample>;
  /** @param failure null for the bad work of the healthy run */
  listChanges(original: Scenario, scenario: Scenario, failure: Failure | null): Promise<readonly DesignChange[]>;
};

/** `result` lacks the failures that are not `measured` yet. */
export type Progress = {
  readonly done: number;
  readonly total: number;
  readonly result: Availability | null;
  readonly measured: readonly number[];
};

export type SearchOptions = {
  /** Each combination is tried with each of these. By default the scenario's, and the next where chance matters. */
  readonly seeds?: readonly number[] | undefined;
  /** For a first look at a change: only this stated failure is tried, and nothing is repeated. */
  readonly only?: number | null;
  /** The design whose healthy run stands in for this one's. */
  readonly healthyOf?: Scenario;
  readonly onProgress?: (progress: Progress) => void;
};

/** A combination is tried if it may change the bad minutes by this share, */
const MATTERS = 0.01;
/** and a trial is repeated if chance may change them by this share. Fewer minutes than one count as one. */
const UNCERTAIN = 0.1;
const COMBINATIONS_MAX = 120;
const AT_ONCE_MAX = 8;
const REPEATS = 4;
/** Only many requests show that nearly none fail, and only many trials how often an overload tips over. */
const MANY_REPEATS = 16;
/** So many are run if chance may still change the bad minutes by this many times the tolerated share. */
const FAR_BEYOND = 3;

type Wanted = { readonly combination: Combination; readonly repeats: number };

const isOwnGroup = ({ kind, name }: { kind: string; name: string }): boolean => name === '' || kind === 'background';

function listUncertain(estimate: Estimate, result: Availability, goals: readonly string[]): Wanted[] {
  return result.groups.flatMap((figure) => {
    const { group, availability, low, high, unknown } = figure;
    const own = goals.filter((goal) => findGoalGroup(result, goal) === figure);
    if (!isOwnGroup(group) && own.length === 0) return [];
    const bounds = own.map((goal) => Number(parseExpectation(goal)!.bound));
    const isClose = bounds.some((bound) => low + unknown < bound && bound < high);
    const tolerated = UNCERTAIN * Math.max(1 - availability, 1 / MINUTES_PER_MONTH);
    return estimate.listCosts(group).flatMap(({ combination, samples, share, margin }) => {
      const repeats = samples.length * REPEATS;
      const chance = isClose ? margin : Math.min(share, margin);
      const needsMany = (combination.length === 0 && isClose) || Math.min(share, margin) > FAR_BEYOND * tolerated;
      return chance > tolerated && repeats <= (needsMany ? MANY_REPEATS : REPEATS) ? { combination, repeats } : [];
    });
  });
}

/** The next round's trials: first the combinations that may matter, and then more of those that are uncertain. */
function listWanted(estimate: Estimate, goals: readonly string[], { seeds, only }: SearchOptions): Wanted[] {
  const { result } = estimate;
  const least = Math.min(
    ...result.groups.flatMap(({ group, availability }) => (isOwnGroup(group) ? 1 - availability : [])),
  );
  const matters = (combination: Combination): boolean =>
    combination.length <= AT_ONCE_MAX &&
    estimate.combinations.likelihoodOf(combination) > MATTERS * Math.max(least, 1 / MINUTES_PER_MONTH);
  const next = estimate.next.filter(matters).slice(0, Math.max(0, COMBINATIONS_MAX - result.combinations));
  if (next.length > 0) return next.map((combination) => ({ combination, repeats: seeds?.length ?? 1 }));
  return seeds || only !== undefined ? [] : listUncertain(estimate, result, goals);
}

/** What the trials of a scenario depend on, apart from the failures. */
function keyOfDesign({ topology, processes, workload, interventions, seed, bugs, horizon, overdueAfter }: Scenario) {
  return JSON.stringify([topology, processes, workload, interventions, seed, bugs, horizon, overdueAfter]);
}

/** What earlier searches have measured. How often a failure happens changes no trial. */
export type Memory = {
  readonly plans: Map<string, AvailabilityPlan>;
  readonly samples: Map<string, Map<string, TrialSample>>;
};

export const emptyMemory = (): Memory => ({ plans: new Map(), samples: new Map() });

export class AvailabilitySearch {
  readonly runner: Runner;
  readonly #memory: Memory;

  constructor(runner: Runner, memory = emptyMemory()) {
    this.runner = runner;
    this.#memory = memory;
  }

  async plan(scenario: Scenario): Promise<AvailabilityPlan> {
    const events = listStatedFailures(scenario.source?.document).map(({ event }) => event);
    const key = keyOfDesign(scenario) + JSON.stringify(events);
    const plan = this.#memory.plans.get(key) ?? (await this.runner.plan(scenario));
    this.#memory.plans.set(key, plan);
    return plan;
  }

  async #sample(scenario: Scenario, trial: AvailabilityTrial): Promise<TrialSample> {
    const plan = await this.plan(scenario);
    const known = getOrInsert(this.#memory.samples, keyOfDesign(scenario), () => new Map<string, TrialSample>());
    const key = JSON.stringify({ ...trial, classes: pickTargets(plan.classes, trial.classes) });
    const sample = known.get(key) ?? (await this.runner.sample(scenario, plan, trial));
    known.set(key, sample);
    return sample;
  }

  async measure(scenario: Scenario, options: SearchOptions = {}): Promise<Availability> {
    const { seeds, only, healthyOf = scenario, onProgress } = options;
    const plan = await this.plan(scenario);
    const stated = listStatedFailures(scenario.source?.document);
    const combinations = new Combinations(plan.classes, stated);
    const tried = new Map<string, { combination: Combination; samples: TrialSample[] }>();
    const listTried = (): Tried[] => [...tried.values()].filter(({ samples }) => samples.length > 0);
    const count = { done: 0, total: 0 };
    const show = (): void => {
      const isMeasured = (index: number): boolean =>
        plan.classes.every((each, at) => each.stated !== index || tried.get(String(at))?.samples[0]);
      const result = tried.get('')?.samples[0] ? new Estimate(plan, stated, listTried()).result : null;
      onProgress?.({ ...count, result, measured: [...stated.keys()].filter(isMeasured) });
    };
    const singles = plan.classes.flatMap((each, at) => (only === undefined || each.stated === only ? [[at]] : []));
    let wanted: Wanted[] = [[], ...singles].map((combination) => ({ combination, repeats: seeds?.length ?? 1 }));
    while (wanted.length > 0) {
      const jobs = [...new Map(wanted.map((each) => [String(each.combination), each])).values()].flatMap(
        ({ combination, repeats }) => {
          const { samples } = getOrInsert(tried, String(combination), () => ({ combination, samples: [] }));
          const all = Array.from({ length: repeats }, (_each, repeat) => ({ combination, samples, repeat }));
          return all.slice(samples.length);
        },
      );
      count.total += jobs.length;
      await inTurns(jobs, this.runner.size, async ({ combination: classes, samples, repeat }) => {
        const trial = {
          classes,
          forS: combinations.lengthOf(classes),
          seed: seeds?.[repeat] ?? scenario.seed + repeat,
          repeat,
        };
        const sample = await this.#sample(classes.length === 0 ? healthyOf : scenario, trial);
        return () => {
          samples.push(sample);
          count.done++;
          if (onProgress) show();
        };
      });
      wanted = listWanted(new Estimate(plan, stated, listTried()), listGoals(scenario.source?.document), options);
    }
    return new Estimate(plan, stated, listTried()).result;
  }
}

/** Runs so many jobs at a time. What a job returns is called in the order of the jobs, whichever ends first. */
export async function inTurns<Job>(jobs: readonly Job[], size: number, run: (job: Job) => Promise<() => void>) {
  const waiting = jobs.entries();
  const finished = new Map<number, () => void>();
  let next = 0;
  const takeJobs = async (): Promise<void> => {
    for (const [at, job] of waiting) {
      finished.set(at, await run(job));
      for (; finished.has(next); next++) finished.get(next)!();
    }
  };
  await Promise.all(Array.from({ length: size }, takeJobs));
}
