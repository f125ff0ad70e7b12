import type { Registry } from '../../model/protocol.ts';
import type { Recording } from '../../contract.ts';
import { Kernel } from '../../kernel/kernel.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Nanoseconds } from '../../model/time.ts';
import { recorded } from '../counterexample.ts';
import type { Broken } from './explore.ts';
import { retell } from './retell.ts';

/**
 * The way to a violation as an ordinary run that ends there, and when that is; null where the simulator cannot go that
 * way.
 */
export function recordWay(
  scenario: Scenario,
  registry: Registry,
  { steps, invariant }: Broken,
): { readonly recording: Recording; readonly time: Nanoseconds } | null {
  const told = retell(scenario, registry, steps);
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
