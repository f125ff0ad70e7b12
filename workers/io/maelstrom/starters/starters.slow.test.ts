import { expect, test } from 'vitest';
import { registryOfTest, trySeed } from '../../../cli/maelstrom/test.ts';
import { challenges, type ChallengeName } from '../../../protocols/maelstrom/challenges.ts';
import { catalog } from '../../../protocols/registry.ts';
import { loadFile } from '../../file.ts';
import { nodeChallenges } from './starters.ts';

const starter = (challenge: ChallengeName) => nodeChallenges.find(({ name }) => name === challenge)!;

test.each([
  ['1', false],
  ['2', false],
  ['3a', true],
  ['3b', false],
  ['3c', false],
  ['4', false],
  ['5a', true],
  ['5b', false],
  ['6a', true],
] as const)('the starting point of challenge %s is valid: %s', async (name, valid) => {
  const { options } = challenges[name];
  const short = { options: { ...options, timeLimit: '2s', rate: 20 }, code: starter(name).code };
  expect(trySeed(short, 1, await registryOfTest(short)).valid).toBe(valid);
});

test.each(['1', '2', '3c', '4', '5b', '6b'] as const)(
  'a file with a node for challenge %s opens as its test',
  async (name) => {
    const { code, title } = starter(name);
    const opened = await loadFile('node.js', new TextEncoder().encode(code), catalog);
    expect(opened).toMatchObject({ scenario: { source: { document: { code, title } } } });
  },
);
