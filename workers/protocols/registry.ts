import type { FamilyDefinition, Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import * as listed from './families.ts';
import revisions from './revisions/current.json' with { type: 'json' };

/** All families, in the order in which they are learnt. */
export const families: readonly FamilyDefinition[] = Object.values<FamilyDefinition>(listed).toSorted(
  (a, b) => a.order - b.order,
);

/** All protocols. */
export const registry: Registry = families.flatMap(({ protocols }) => protocols);

/** The built-in scenarios; the first one is what a newcomer sees. */
export const builtinScenarios: readonly Scenario[] = families.flatMap(({ scenarios }) => scenarios.map(withRevision));

/** A new scenario has no revision until `npm run pin` gives it one. */
function withRevision(scenario: Scenario): Scenario {
  const known: { readonly [id: string]: number } = revisions;
  const revision = known[scenario.id];
  return revision === undefined ? scenario : { ...scenario, revision };
}
