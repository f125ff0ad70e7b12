import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { importWithRetry } from '../util/lazy-import.ts';

const modules = import.meta.glob<{ readonly family: Family }>('/workers/protocols/*/scenarios.ts');

/** The families that have built-in scenarios, in teaching order. */
export async function loadFamilies(): Promise<readonly Family[]> {
  const loaded = await Promise.all(Object.values(modules).map(importWithRetry));
  return loaded
    .map(({ family }) => family)
    .filter(({ scenarios }) => scenarios.length > 0)
    .toSorted((a, b) => a.order - b.order);
}

/** The built-in scenarios, family by family. */
export async function loadScenarios(): Promise<readonly Scenario[]> {
  return (await loadFamilies()).flatMap(({ scenarios }) => scenarios);
}
