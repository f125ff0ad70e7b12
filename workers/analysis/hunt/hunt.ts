/**
 * Tries a scenario with many seeds and random faults, and reports the outcome of each. A seed determines both the run
 * and its faults, so a failure can be reproduced on any machine.
 */
import type { World } from '../../core/kernel/world.ts';
import { aimedEvents } from './aimed-faults.ts';
import { drawFaults } from './faults.ts';
import { FaultyRun, type Hunt } from './faulty-run.ts';
import { GuidedSearch } from './guided-search.ts';
import { hasFailed, outcomeOf, runOn, type Trial } from './outcome.ts';

export type { Hunt };

/**
 * The shares of the seeds that have a multiple of the budget. A bug that needs many faults in a row, such as Raft's
 * Figure 8, is found far sooner by one long search than by ten short ones; the short ones keep a hunt of few seeds quick.
 */
const LONG_SEARCHES = [
  { share: 0.03, factor: 50 },
  { share: 0.2, factor: 10 },
];
const GOLDEN_RATIO = 1.618033988749895;

/** Multiples of the golden ratio spread the long searches evenly over shards, which take every n-th seed. */
export function budgetFactorOf(seed: number): number {
  return LONG_SEARCHES.find(({ share }) => (seed * GOLDEN_RATIO) % 1 < share)?.factor ?? 1;
}

/**
 * Tries one seed: a run with faults at random times, and then a guided search for as long as it reaches new states.
 * Which states are new is judged within the seed, so no seed depends on another.
 * @returns the first run that fails; or else the first without a verdict, or the one with random faults
 */
export function huntSeed(hunt: Hunt, seed: number): Trial {
  const first = runWithRandomFaults(hunt, seed);
  const budget = aimedEvents(hunt);
  if (budget === 0 || hasFailed(first.outcome)) return first;
  const search = new GuidedSearch(hunt, seed, first.outcome.events);
  const reached = new Set(first.outcome.reached);
  let worst = first;
  for (const trial of search.runs(budgetFactorOf(seed) * budget, budget / 2)) {
    for (const name of trial.outcome.reached ?? []) reached.add(name);
    const isFailure = hasFailed(trial.outcome);
    if (isFailure || (trial.outcome.result === 'unknown' && worst.outcome.result === 'fine')) worst = trial;
    if (isFailure) break;
  }
  const events = first.outcome.events + search.events;
  return { ...worst, outcome: { ...worst.outcome, events, ...(reached.size > 0 && { reached: [...reached] }) } };
}

/** One run up to the first violation, the horizon or rest. */
function runWithRandomFaults(hunt: Hunt, seed: number): Trial {
  const run = new FaultyRun(hunt, seed);
  const isViolated = (world: World): boolean => world.violations.length > 0;
  run.schedule(drawFaults(run.exposed, seed, hunt.faults));
  run.finishFaults(isViolated);
  runOn(run.kernel, hunt.scenario.horizon, isViolated);
  return { outcome: outcomeOf(run.kernel, 'finished'), faults: run.faults };
}
