import { Kernel } from '../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { continueRun, type Run } from '../testing/run.ts';
import { setupOf } from '../testing/small.ts';

/** A comparison reads events and states only, so the kernel computes no invariants, metrics or charts. */
export function bareKernel(
  scenario: Scenario,
  interventions: readonly AddressedIntervention[] = scenario.interventions,
  world?: Kernel['world'],
): Kernel {
  return new Kernel({ ...setupOf(scenario, registry, interventions), folds: 'none' }, world);
}

export function runBare(scenario: Scenario, until: Nanoseconds, more: readonly AddressedIntervention[] = []): Run {
  return continueRun(bareKernel(scenario, [...scenario.interventions, ...more]), until);
}
