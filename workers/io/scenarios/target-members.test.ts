import { expect, test } from 'vitest';
import type { JsonObject } from '../../core/util/json.ts';
import { registry } from '../../protocols/registry.ts';
import { expandShort } from './short/describe.ts';

function crashedBy(node: string, target: JsonObject, count: number) {
  const parts = { users: { is: 'clients', rate: '5/s', calls: 'api' }, api: { is: 'service', count } };
  const { scenario } = expandShort({ parts, events: [{ at: '1s', do: { kind: 'crash', node }, target }] }, registry);
  return scenario.interventions.map((each) => 'node' in each.do && each.do.node);
}

test('a saved fault of a part follows it when the text gives it more or fewer instances', () => {
  expect(crashedBy('api-1', { part: 'api' }, 3)).toEqual(['api-1', 'api-2', 'api-3']);
  expect(crashedBy('api-1', { part: 'api' }, 1)).toEqual(['api']);
});

test('a name that was changed by hand holds over the target', () => {
  expect(crashedBy('users', { part: 'api' }, 2)).toEqual(['users']);
});

test('a misspelt target is said to be ignored', () => {
  const events = [{ at: '1s', do: { kind: 'crash', node: 'api' }, target: { part: 'apii' } }];
  const { warnings } = expandShort({ parts: { api: 'service' }, events }, registry);
  expect(warnings.map(({ key }) => key)).toContain('warning.target');
});
