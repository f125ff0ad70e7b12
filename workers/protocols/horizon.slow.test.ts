import { expect, test } from 'vitest';
import { builtinScenarios } from './registry.ts';
import { run, violations } from './routing/testing/run.ts';

/** What a scenario is there to show: a check that fails on the way. */
const failing: { readonly [id: string]: readonly string[] } = {
  'routing-policies-never-settle': ['path-vector.settles'],
  'maelstrom-lost-message': ['maelstrom.valid', 'maelstrom.strictly-valid'],
};

test.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s runs to its horizon without a violation, unless it shows one; a network of routers comes to rest',
  (_id, scenario) => {
    const done = run(scenario, scenario.horizon);
    const shown = failing[scenario.id];
    expect(violations(done).map((violation) => violation.split(' ')[0])).toEqual(shown ?? []);
    if (shown) return;
    // A client may go on asking to the end.
    expect(done.kernel.world.settledAt === null && scenario.family === 'routing').toBe(false);
  },
);
