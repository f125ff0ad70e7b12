// No change to a built-in scenario, or to what it gives, lands unnoticed; and every earlier definition can be restored.
import { describe, expect, test } from 'vitest';
import { definitionAt } from '../../io/recordings/revisions.ts';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { pinnedIds, readPin } from './files.ts';
import { changeOf, hashOf } from './pin.ts';

test('no scenario is removed or renamed: links name it by its id', () => {
  expect(builtinScenarios.map(({ id }) => id)).toEqual(expect.arrayContaining(pinnedIds()));
});

describe.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (id, scenario) => {
  const pin = readPin(id);

  test('has its pinned definition, and gives the pinned digest and metrics at its horizon', () => {
    expect(changeOf(scenario, pin, registry)?.advice).toBeUndefined();
  });

  test.each(Object.entries(pin?.earlier ?? {}))(
    'is restored to revision %s, which is still a valid scenario',
    async (revision, hash) => {
      const definition = (await definitionAt(pin!.definition, Number(revision))) ?? {};
      expect(hashOf(definition)).toBe(hash);
      expect(readScenario(definition, registry).id).toBe(id);
    },
  );
});
