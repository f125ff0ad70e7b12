// A scenario with something wrong in it is refused in a sentence, or it opens and runs.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { testedScenarios } from '../dev/testing/scenarios.ts';
import { registry } from '../protocols/registry.ts';
import { damaged, faultOf } from './testing/damage.ts';
import { bytesOf, openScenario } from './testing/read.ts';

const small = testedScenarios.filter(({ topology }) => topology.links.length <= 40);

test.each(small)('$id, with a fault in what runs on it', async (scenario) => {
  const { processes, workload, interventions } = scenario;
  for (const part of fc.sample(damaged(JSON.stringify({ processes, workload, interventions })), {
    numRuns: 20,
    seed: 1,
  })) {
    const text = JSON.stringify({ ...scenario, ...JSON.parse(part) });
    expect(await faultOf(() => openScenario('damaged.json', bytesOf(text), registry)), `with ${part}`).toBeNull();
  }
});
