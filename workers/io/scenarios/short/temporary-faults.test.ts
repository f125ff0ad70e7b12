import { expect, test } from 'vitest';
import { registry } from '../../../protocols/registry.ts';
import { readShort } from './yaml.ts';

const system = 'parts: { users: { is: clients, calls: api }, api: { is: service, count: 2, work: 7ms } }';

function interventionsOf(...events: readonly string[]) {
  const text = `${system}\nevents: [${events.map((event) => `{ ${event} }`).join(', ')}]`;
  return readShort(text, registry).scenario.interventions.map(({ at, do: action }) => ({ at, action }));
}

test.each([
  ['crash: api', 'restart: api'],
  ['stop: api-1', 'restart: api-1'],
  ['cut: [users, api]', 'restore: [users, api]'],
  ['partition: api', 'heal: all'],
  ['hold: users.1', 'release: users.1'],
  ['set-clock: api, offset: 1s', 'set-clock: api, offset: 0s'],
  ['configure: api, set: { work: 1s }', 'configure: api, set: { work: 7ms }'],
  ['configure: api-2, set: { errors: 50% }', 'configure: api-2, set: { errors: 0 }'],
])('“%s” with `for` ends like “%s”, and can begin again at once', (fault, end) => {
  expect(interventionsOf(`at: 1s, ${fault}, for: 2s`, `at: 3s, ${fault}`)).toEqual(
    interventionsOf(`at: 1s, ${fault}`, `at: 3s, ${end}`, `at: 3s, ${fault}`),
  );
});

test('each direction of a link gets back the value that it had before the fault', () => {
  const link = 'set-link: [users, api-1]';
  const ends = interventionsOf(`at: 0s, ${link}, from: users, loss: 1%`, `at: 1s, ${link}, loss: 50%, for: 1s`).slice(
    2,
  );
  expect(ends.map(({ action }) => action)).toMatchObject([
    { from: 'users', set: { loss: 0.01 } },
    { from: 'api-1', set: { loss: 0 } },
  ]);
});

test('a fault that the end of another would cut short is refused', () => {
  expect(() => interventionsOf('at: 1s, crash: api, for: 2s', 'at: 2s, crash: api-1, for: 5s')).toThrow(
    'events[1] changes the same thing as events[0]',
  );
});
