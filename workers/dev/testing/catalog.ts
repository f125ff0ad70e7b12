import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Catalog } from '../../protocols/catalog.ts';

/** A catalog of protocols and scenarios that are already loaded. */
export function catalogOf(registry: Registry, scenarios: readonly Scenario[] = []): Catalog {
  return {
    registry: async () => registry,
    protocols: async () => registry,
    scenario: async (id) => scenarios.find((scenario) => scenario.id === id),
    scenarios: async () => scenarios,
    keySteps: async () => ({}),
    families: async () => [],
  };
}
