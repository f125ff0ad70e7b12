/** One test of Maelstrom: its scenario, how far it runs, and its result. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { unlessInvalid } from '../../io/text/input-error.ts';
import type { Challenge } from '../../protocols/maelstrom/challenges.ts';
import { nodesRun } from '../../protocols/maelstrom/maelstrom/checks.ts';
import { maelstromDefinition } from '../../protocols/maelstrom/maelstrom/definition.ts';
import type { Validity } from '../../protocols/maelstrom/workloads/workload.ts';
import { slices, type End } from '../../analysis/run-to-end.ts';
import { kernelOf } from '../../analysis/runs/run.ts';
import { resultOf } from './result.ts';

export type Test = {
  /** In the format of the short form's `run.maelstrom`. */
  readonly options: JsonObject;
  /** The node's source. Real processes and the built-in examples have none. */
  readonly code?: string;
  readonly below?: Challenge['below'];
};

/** A thread gets the same code with each batch of seeds. */
let last: { readonly code: string; readonly registry: Registry } | undefined;

/** The protocol alone, for runs that only go forward. @throws InputError where the source is no program */
export async function registryOfTest({ code }: Test): Promise<Registry> {
  if (code === undefined) return [maelstromDefinition];
  if (last?.code === code) return last.registry;
  const { nodeProtocolOf } = await import('../../io/maelstrom/load.ts');
  const registry = [await nodeProtocolOf(code, false)];
  last = { code, registry };
  return registry;
}

/** @throws InputError for options that do not fit */
export function scenarioOfTest({ options, code }: Test, seed: number, registry: Registry): Scenario {
  return expandShort({ run: { maelstrom: options }, seed, ...(code !== undefined && { code }) }, registry).scenario;
}

/** A test ends with its verdict, or with the first node that fails. */
export function endOfTest({ setup, world }: Kernel): End {
  const isReached = (): boolean => world.violations[0]?.invariant === nodesRun.name;
  return { until: setup.scenario.horizon, events: Infinity, atQuiescence: true, isReached };
}

export type SeedOutcome = {
  readonly seed: number;
  readonly valid: Validity;
  readonly strictlyValid: Validity;
  readonly missesThreshold: boolean;
};

export function trySeed(test: Test, seed: number, registry: Registry): SeedOutcome {
  const kernel = kernelOf({ scenario: scenarioOfTest(test, seed, registry), registry });
  // A run that has stopped itself has no verdict, and its result says why.
  unlessInvalid(() => Array.from(slices(kernel, endOfTest(kernel))));
  return outcomeOf(kernel, test);
}

/** @param kernel at the end of its test */
export function outcomeOf(kernel: Kernel, test: Test): SeedOutcome {
  const { seed, valid, strictlyValid, thresholds } = resultOf(kernel, test.below);
  return { seed, valid, strictlyValid, missesThreshold: thresholds.some(({ met }) => !met) };
}
