import { expect, test } from 'vitest';
import { readPin } from '../dev/pins/files.ts';
import { builtinScenarios } from './registry.ts';
import { run } from './routing/testing/run.ts';

/** What a scenario is there to show: a check that fails on the way. */
const failing: { readonly [id: string]: readonly string[] } = {
  'routing-policies-never-settle': ['path-vector.settles'],
  'maelstrom-lost-message': ['maelstrom.valid', 'maelstrom.strictly-valid'],
};

// A test of its own holds that each run gives what its pin says.
test.each(builtinScenarios)('$id runs to its horizon without a violation, unless it shows one', ({ id }) => {
  expect(readPin(id)?.violations.map(({ invariant }) => invariant)).toEqual(failing[id] ?? []);
});

// In the other families, a client may go on asking to the end.
const routing = builtinScenarios.filter(({ id, family }) => family === 'routing' && !failing[id]);

test.each(routing)('the routers of $id come to rest', (scenario) => {
  expect(run(scenario, scenario.horizon).kernel.world.settledAt).not.toBeNull();
});
