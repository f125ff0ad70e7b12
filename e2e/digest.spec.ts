// One tape in every engine: what the built worker computes in the browser is, byte for byte, what Node computes.
import { expect, test } from 'playwright/test';
import type { BranchEdit } from '../workers/service/contract.ts';
import type { Scenario } from '../workers/core/model/scenario.ts';
import { catalog, createSimulator } from './support/bundle.ts';
import { ask, digestsFrom, simulatorBehind, startWorker, workerScripts } from './support/digests.ts';
import { kinds } from './support/kinds.ts';

/** The first link cut a third of the way into the run. */
function cut(scenario: Scenario): BranchEdit {
  return {
    kind: 'add',
    at: { time: Math.floor(scenario.horizon / 3), done: 0, order: 0 },
    do: { kind: 'cut', link: scenario.topology.links[0]!.id },
  };
}

test('the built page has one worker', () => {
  expect(workerScripts()).toHaveLength(1);
});

for (const { name, scenarios } of kinds) {
  test(`${name.en}: the same digests in Node and in Chromium's worker, also after a cut`, async ({ page }) => {
    // A document that does nothing besides.
    await page.goto('icon.svg');
    await page.evaluate(startWorker, workerScripts()[0]!);
    const inBrowser = simulatorBehind(async (call) => page.evaluate(ask, call));
    for (const [place, scenario] of scenarios.entries()) {
      // A branch is simulated like any run: one of each family will do.
      const edit = place === 0 ? cut(scenario) : null;
      const [inNode = [], there] = await Promise.all(
        [createSimulator(catalog), inBrowser].map((simulator) => digestsFrom(simulator, scenario.id, edit)),
      );
      expect(there, scenario.id).toEqual(inNode);
      for (const { events } of inNode) expect(events, scenario.id).toBeGreaterThan(0);
      expect(new Set(inNode.map(({ digest }) => digest)).size, scenario.id).toBe(edit ? 2 : 1);
    }
  });
}
