// Every built-in scenario, to its horizon: the built worker computes the tape that Node computes.
import { builtinScenarios, catalog } from '../../workers/protocols/registry.ts';
import { createSimulator } from '../../workers/service/simulator.ts';
import { ask, digestsFrom, simulatorBehind, startWorker, workerScripts } from '../support/digests.ts';
import { expect, test } from './test.ts';

test.beforeAll(async ({ tab, site }) => {
  await tab.goto(`${site}icon.svg`);
  await tab.evaluate(startWorker, workerScripts()[0]!);
});

for (const { id } of builtinScenarios) {
  test(`${id}: the same digest as in Node`, async ({ tab }) => {
    const simulators = [simulatorBehind(async (call) => tab.evaluate(ask, call)), createSimulator(catalog)];
    const [inBrowser, inNode] = await Promise.all(
      simulators.map(async (simulator) => digestsFrom(simulator, id, null)),
    );
    expect(inBrowser).toEqual(inNode);
    expect(inNode?.[0]?.events).toBeGreaterThan(0);
  });
}
