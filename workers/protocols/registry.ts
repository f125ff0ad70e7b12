/** All families, loaded at once: for tests, benchmarks and tools. The product passes a `Catalog` instead. */
import { createCatalog } from './catalog.ts';
import { familyLoaders } from './families.ts';

export const catalog = createCatalog(familyLoaders);

export const families = await Promise.all(familyLoaders.map(async ({ load }) => (await load()).definition));

export const registry = await catalog.registry();

export const builtinScenarios = await catalog.scenarios();
