/** All families, loaded at once: for tests, benchmarks and tools. The product passes a `Catalog` instead. */
import { createCatalog } from './catalog.ts';
import { familyLoaders } from './families.ts';

export const catalog = createCatalog(familyLoaders);

export const families = await catalog.families();

export const registry = await catalog.registry();

export const builtinScenarios = await catalog.scenarios();
