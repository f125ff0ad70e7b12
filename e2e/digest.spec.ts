// One tape in every engine: what the built worker computes in the browser is, byte for byte, what Node computes.
import { expect, test as base } from 'playwright/test';
import type { BranchEdit, Simulator } from '../workers/service/contract.ts';
import type { Scenario } from '../workers/core/model/scenario.ts';
import { catalog } from '../workers/protocols/registry.ts';
import { createSimulator } from '../workers/service/simulator.ts';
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

/** A document that does nothing besides. Its worker serves many scenarios, as that of the page does, and closes each run. */
const test = base.extend<object, { readonly inBrowser: Simulator }>({
  inBrowser: [
    async ({ browser }, use, { project }) => {
      const page = await browser.newPage({ baseURL: project.use.baseURL ?? '' });
      await page.goto('icon.svg');
      await page.evaluate(startWorker, workerScripts()[0]!);
      await use(simulatorBehind(async (call) => page.evaluate(ask, call)));
      await page.close();
    },
    { scope: 'worker' },
  ],
});

test('the built page has one worker', () => {
  expect(workerScripts()).toHaveLength(1);
});

for (const { scenarios } of kinds) {
  for (const [place, scenario] of scenarios.entries()) {
    // A branch is simulated like any run: one of each family will do.
    const edit = place === 0 ? cut(scenario) : null;
    test(`${scenario.id}: the same digest in Node and in Chromium's worker${edit ? ', also after a cut' : ''}`, async ({
      inBrowser,
    }) => {
      const [inNode = [], there] = await Promise.all(
        [createSimulator(catalog), inBrowser].map((simulator) => digestsFrom(simulator, scenario.id, edit)),
      );
      expect(there).toEqual(inNode);
      for (const { events } of inNode) expect(events).toBeGreaterThan(0);
      expect(new Set(inNode.map(({ digest }) => digest)).size).toBe(edit ? 2 : 1);
    });
  }
}
