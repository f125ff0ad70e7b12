/**
 * What the real systems did: one file a suite, with the system's version in the first line and then one case a line.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Observation } from './suite.ts';

export type Fixture = { readonly system: string; readonly observations: readonly Observation[] };

/** Relative to the repository, where npm runs its scripts. */
const fileOf = (suite: string): string => `workers/dev/conformance/fixtures/${suite}.jsonl`;

export function readFixture(suite: string): Fixture {
  const lines = readFileSync(fileOf(suite), 'utf8').trimEnd().split('\n');
  const [{ system }, ...observations] = lines.map((line) => JSON.parse(line));
  return { system, observations };
}

export function writeFixture(suite: string, { system, observations }: Fixture): void {
  writeFileSync(fileOf(suite), [{ system }, ...observations].map((line) => `${JSON.stringify(line)}\n`).join(''));
}
