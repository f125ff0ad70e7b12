/** Opens a node's program as a test of the challenge that it seems to be written for. */
import type { JsonObject } from '../../core/util/json.ts';
import type { ChallengeName } from '../../protocols/maelstrom/challenges.ts';
import { addressOf } from './nodes/go/address.ts';
import { nodeChallenges } from './starters/starters.ts';

/** Requests that only one workload has, each with a challenge in which several nodes take part. */
const requests: readonly (readonly [type: string, challenge: ChallengeName])[] = [
  ['txn', '6b'],
  ['commit_offsets', '5b'],
  ['topology', '3c'],
  ['generate', '2'],
  ['add', '4'],
];

/** Guesses by reply types. Source code may derive those from request types, which a binary contains anyway. */
function challengeFor(program: string | Uint8Array): ChallengeName {
  const isSource = typeof program === 'string';
  const text = isSource ? program : new TextDecoder().decode(program);
  const answered = requests.find(([type]) => text.includes(`${type}_ok`));
  const named = isSource ? requests.find(([type]) => new RegExp(`(?<![\\w.])${type}\\b`).test(text)) : undefined;
  return (answered ?? named)?.[1] ?? '1';
}

/** @returns the short form */
export function testOfNode(program: string | Uint8Array): JsonObject {
  const code = typeof program === 'string' ? program : addressOf(program);
  const challenge = challengeFor(program);
  const { title, run } = nodeChallenges.find(({ name }) => name === challenge)!;
  return { title, run, code };
}
