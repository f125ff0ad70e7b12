import { expect, test } from 'vitest';
import { featured } from '../../../workers/protocols/featured-scenarios.ts';
import { loadFamilies, loadScenarios } from '../../base/protocols/load-scenarios.ts';
import { groupVariants } from './variants.ts';

test.for(await loadFamilies())('$id: each scenario stands on one card, and each variant exists', (family) => {
  const ids = family.scenarios.map(({ id }) => id);
  const shown = groupVariants(family).flatMap((card) => card.map(({ id }) => id));
  expect(shown.toSorted()).toEqual(ids.toSorted());
  expect(ids).toEqual(expect.arrayContaining(family.variants?.flat() ?? []));
});

test('each featured scenario exists, and is featured once', async () => {
  const ids = (await loadScenarios()).map(({ id }) => id);
  expect(ids.filter((id) => featured.includes(id))).toHaveLength(featured.length);
});
