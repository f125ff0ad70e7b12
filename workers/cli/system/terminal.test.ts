import { expect, test } from 'vitest';
import { say, temporaryFile } from '../testing/terminal.ts';

/** Escape, the one-byte form of "escape [", and the mark that turns the direction of writing. */
const NAME = '\u001b[31m\u009b2J\u202eRED';
const scenario = {
  parts: { users: { is: 'clients', calls: 'api' }, api: { is: 'service' }, [NAME]: { is: 'cache' } },
  until: '10ms',
};
const file = () => temporaryFile('named.json', JSON.stringify(scenario));

test.each([['run'], ['run', '--json'], ['show'], ['show', '--short']])(
  '%s %s escapes the names of a file',
  async (...command) => {
    const { out, error } = await say([...command, file()]);
    expect(error).toContain('\\u001b[31m\\u009b2J\\u202eRED');
    expect(['\u001b', '\u009b', '\u202e'].filter((character) => (out + error).includes(character))).toEqual([]);
  },
);

test('what show prints keeps the names', async () => {
  const shown = temporaryFile('shown.yaml', (await say(['show', '--short', file()])).out);
  expect(JSON.parse((await say(['show', '--short', '--json', shown])).out)).toEqual(scenario);
});
