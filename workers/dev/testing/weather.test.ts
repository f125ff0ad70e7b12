// workers/protocols/README.md, "A new family": a folder and a line are all that a family takes. The line is added here, so that the
// product does not show it.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { SECOND } from '../../core/model/time.ts';
import { createCatalog } from '../../protocols/catalog.ts';
import { familyLoaders } from '../../protocols/families.ts';
import { eventsOf, setupOf } from './small.ts';
import { root } from './sources.ts';
import { family } from './weather/scenarios.ts';
import { texts as english } from './weather/text.en.ts';
import { texts as chinese } from './weather/text.zh.ts';

const catalog = createCatalog([
  ...familyLoaders,
  {
    id: 'weather',
    scenarios: () => import('./weather/scenarios.ts'),
    protocols: { weather: async () => (await import('./weather/definition.ts')).weatherDefinition },
  },
]);
const registry = await catalog.registry();

const scenario = family.scenarios[0]!;

test('its scenario is a built-in one, and a valid file', async () => {
  expect(await catalog.scenario('weather')).toBe(scenario);
  expect(readScenario(JSON.parse(JSON.stringify(scenario)) as JsonObject, registry)).toEqual(scenario);
  expect(scenario.parameters).toMatchObject([{ name: 'interval', type: 'duration', default: 400_000_000 }]);
});

test('it runs: the display shows what was measured, and the chart has a line a thermometer', () => {
  const kernel = new Kernel(setupOf(scenario, registry));
  const notes = eventsOf(kernel, 2 * SECOND).flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'note' ? [effect] : [])),
  );
  const measured = notes.filter(({ key }) => key === 'weather.measure');
  expect(measured).toHaveLength(15);
  expect(notes.find(({ key }) => key === 'weather.show')?.args['degrees']).toBe(measured[0]?.args['degrees']);
  expect(kernel.folds.chartReading(kernel.world, kernel.worldView).charts).toMatchObject([
    { id: 'degrees', lines: [{ name: 'T1' }, { name: 'T2' }, { name: 'T3' }] },
  ]);
});

test('it says everything in both languages', () => {
  expect(Object.keys(chinese)).toEqual(Object.keys(english));
});

test('workers/protocols/README.md shows it as it is', () => {
  const page = readFileSync(`${root}/workers/protocols/README.md`, 'utf8');
  for (const file of ['protocol.ts', 'appearance.ts', 'notes.ts']) {
    expect(page).toContain(readFileSync(`${import.meta.dirname}/weather/${file}`, 'utf8'));
  }
});
