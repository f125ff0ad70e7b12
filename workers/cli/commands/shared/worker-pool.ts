/** The worker pool of a command: this thread alone, or up to one thread per core. */
import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import workerpool from 'workerpool';
import { judgeScenario } from '../../../analysis/expectations/verdict.ts';
import { finish } from '../../../core/util/finish.ts';
import { counterexample } from '../../../analysis/hunt/counterexample.ts';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import type { SeedOutcome, Test } from '../../maelstrom/test.ts';
import { measure } from '../../../analysis/sweep/measure.ts';
import type { FurtherTerms } from '../../../analysis/weak-spots/further-trials.ts';
import type { AvailabilityPlan, AvailabilityTrial } from '../../../core/contract/availability.ts';
import type { Spot, Failure, FailureTrial, TrialTerms, WeakSpotMethod } from '../../../core/contract/weak-spots.ts';
import type { HuntOutcome, SweepMethod } from '../../../service/contract.ts';
import type { FaultKind } from '../../../core/model/fault.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import { ownRegistryFor, registryFor } from '../../../io/scenarios/needs.ts';

/** A hunt's input, in the form that is sent to a thread. */
export type Hunting = {
  readonly scenario: Scenario;
  readonly faults: readonly FaultKind[];
  readonly effort: number;
};

type Report<Outcome> = (outcome: Outcome) => void;

export type WorkerPool = ReturnType<typeof methodsOf> & {
  /** The number of parallel workers. */
  readonly size: number;
  /** Stops all running jobs. A later job starts a new thread. */
  end(): Promise<void>;
};

/** The methods that a thread offers. */
function methodsOf(catalog: Catalog) {
  const huntOf = async (hunting: Hunting) => ({ ...hunting, registry: await registryFor(hunting.scenario, catalog) });
  return {
    /** @param report called after each seed, so that an interrupted hunt loses no result */
    async hunt(hunting: Hunting, seeds: readonly number[], report: Report<HuntOutcome> = workerpool.workerEmit) {
      const hunt = await huntOf(hunting);
      for (const seed of seeds) report(huntSeed(hunt, seed).outcome);
    },
    async record(hunting: Hunting, seed: number, shrink: boolean) {
      return counterexample(await huntOf(hunting), seed, shrink)?.recording ?? null;
    },
    async measure(scenario: Scenario, method: SweepMethod) {
      return measure(scenario, await ownRegistryFor(scenario, catalog), method);
    },
    async judge(scenario: Scenario, isSeedGiven: boolean) {
      return finish(judgeScenario({ scenario, registry: await ownRegistryFor(scenario, catalog) }, isSeedGiven));
    },
    async planWeakSpots(scenario: Scenario, method: WeakSpotMethod) {
      const { planWeakSpots } = await import('../../../analysis/weak-spots/plan.ts');
      return planWeakSpots({ scenario, registry: await ownRegistryFor(scenario, catalog) }, method);
    },
    async tryFailure(scenario: Scenario, terms: TrialTerms, trial: FailureTrial) {
      const { tryFailure } = await import('../../../analysis/weak-spots/trial.ts');
      return tryFailure({ scenario, registry: await ownRegistryFor(scenario, catalog) }, terms, trial);
    },
    async tryFurtherSeeds(scenario: Scenario, terms: FurtherTerms, spots: readonly Spot[]) {
      const { tryFurtherSeeds } = await import('../../../analysis/weak-spots/further-trials.ts');
      return tryFurtherSeeds({ scenario, registry: await ownRegistryFor(scenario, catalog) }, terms, spots);
    },
    async findFixes(scenario: Scenario, method: WeakSpotMethod, spots: readonly Spot[]) {
      const { findFixes } = await import('../../../analysis/weak-spots/system/fixes.ts');
      return findFixes({ scenario, registry: await registryFor(scenario, catalog) }, method, spots);
    },
    planAvailability: async (scenario: Scenario) => {
      const { planAvailability } = await import('../../../analysis/availability/plan.ts');
      return planAvailability({ scenario, registry: await registryFor(scenario, catalog) });
    },
    sampleTrial: async (scenario: Scenario, plan: AvailabilityPlan, trial: AvailabilityTrial) => {
      const { sampleTrial } = await import('../../../analysis/availability/trial.ts');
      return sampleTrial({ scenario, registry: await registryFor(scenario, catalog) }, plan, trial);
    },
    listChanges: async (original: Scenario, scenario: Scenario, failure: Failure | null) => {
      const { listChanges } = await import('../../../analysis/availability/changes.ts');
      return listChanges({ scenario, registry: await registryFor(scenario, catalog) }, original, failure);
    },
    /** Runs a test of Maelstrom with each seed. */
    async test(test: Test, seeds: readonly number[], report: Report<SeedOutcome> = workerpool.workerEmit) {
      const { registryOfTest, trySeed } = await import('../../maelstrom/test.ts');
      const registry = await registryOfTest(test);
      for (const seed of seeds) report(trySeed(test, seed, registry));
    },
    async shrinkTest(test: Test, seed: number) {
      const { shrinkTest } = await import('../../maelstrom/shrink.ts');
      return shrinkTest(test, seed);
    },
  };
}

/** A pool that runs every job in this thread. */
export function alone(catalog: Catalog): WorkerPool {
  return { size: 1, ...methodsOf(catalog), end: async () => {} };
}

/** @param script the bundle that calls `serve` where it does not run as the main thread */
export function threads(script: string): WorkerPool {
  const size = availableParallelism();
  // Every core has a worker, so the garbage collector's own threads would only wait for each other.
  setFlagsFromString('--no-parallel-scavenge');
  const pool = workerpool.pool(script, { workerType: 'thread', maxWorkers: size });
  return {
    size,
    hunt: async (hunting, seeds, report) => pool.exec('hunt', [hunting, seeds], { on: report }),
    record: async (...args) => pool.exec('record', args),
    measure: async (...args) => pool.exec('measure', args),
    judge: async (...args) => pool.exec('judge', args),
    async planWeakSpots(...args) {
      // Each failure takes new paths, for which V8 compiles again. With less inlining it has less to compile.
      setFlagsFromString('--max-inlined-bytecode-size-cumulative=100');
      return pool.exec('planWeakSpots', args);
    },
    tryFailure: async (...args) => pool.exec('tryFailure', args),
    tryFurtherSeeds: async (...args) => pool.exec('tryFurtherSeeds', args),
    findFixes: async (...args) => pool.exec('findFixes', args),
    planAvailability: async (...args) => pool.exec('planAvailability', args),
    sampleTrial: async (...args) => pool.exec('sampleTrial', args),
    listChanges: async (...args) => pool.exec('listChanges', args),
    test: async (test, seeds, report) => pool.exec('test', [test, seeds], { on: report }),
    shrinkTest: async (...args) => pool.exec('shrinkTest', args),
    async end() {
      await pool.terminate(true);
    },
  };
}

/** Makes this thread a worker of the pool. */
export function serve(catalog: Catalog): void {
  workerpool.worker(methodsOf(catalog));
}
