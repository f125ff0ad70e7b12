// What was written against a release keeps working. workers/dev/README.md says how the next list is made.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readList, writeList } from './lists.ts';
import { listNames } from './names.ts';
import { writeSavedRuns } from './saved-runs.ts';

const newVersion = process.env['NETSPLIT_RELEASE'];

afterAll(async () => {
  const minorVersion = newVersion?.replace(/\.\d+$/, '');
  if (minorVersion) await writeSavedRuns(path.join(import.meta.dirname, `../../io/fixtures/release-${minorVersion}`));
});

const lists = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.txt'));
const released = new Set(lists.flatMap((name) => readList(readFileSync(path.join(import.meta.dirname, name), 'utf8'))));

test('nothing that a release had is gone', { timeout: 300_000 }, async () => {
  const today = await listNames();
  expect(released).toContain('flags of run: --seed');
  expect([...released].filter((name) => !today.has(name))).toEqual([]);
  const added = [...today].filter((name) => !released.has(name));
  if (newVersion) writeFileSync(path.join(import.meta.dirname, `${newVersion}.txt`), writeList(added), { flag: 'wx' });
});

test('a list holds every name that was written into it', () => {
  expect(new Set(readList(writeList([...released])))).toEqual(released);
});
