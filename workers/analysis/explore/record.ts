import type { Registry } from '../../core/model/protocol.ts';
import type { Recording } from '../../core/contract/types.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { recorded } from '../hunt/counterexample.ts';
import type { Broken } from './explore.ts';
import { replayCounterexample } from './counterexample-replay.ts';

/**
 * The way to a violation as an ordinary run that ends there, and when that is; null where the simulator cannot go that
 * way.
 */
export function recordWay(
  scenario: Scenario,
  registry: Registry,
  { steps, invariant }: Broken,
): { readonly recording: Recording; readonly time: Nanoseconds } | null {
  const told = replayCounterexample(scenario, registry, steps);
  if (!told) return null;
  const kernel = new Kernel({ ...told, seed: scenario.seed, registry });
  // Checks that need the past of a run are not judged in exploring, and one of them may fail earlier on the way.
  while ((kernel.world.event < told.events || kernel.world.violations.length === 0) && kernel.step());
  const { violations } = kernel.world;
  const violation = violations.find((each) => each.invariant === invariant) ?? violations[0];
  return violation
    ? {
        recording: recorded(
          { scenario: told.scenario, registry, faults: [] },
          scenario.seed,
          told.interventions,
          violation,
        ),
        time: violation.time,
      }
    : null;
}
