import type { Scenario } from '../../../core/model/scenario.ts';

/** Scenarios that are written in the short form. `workers/dev/expanded.test.ts` expands and validates them. */
export function scenariosIn(expanded: readonly object[]): readonly Scenario[] {
  return expanded as readonly Scenario[];
}
