// What was written against a release keeps working. workers/dev/README.md says how the next list is made.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readList, writeList } from './lists.ts';
import { listNames } from './names.ts';

const fileOf = (name: string): string => path.join(import.meta.dirname, name);
const lists = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.txt'));
const released = new Set(lists.flatMap((name) => readList(readFileSync(fileOf(name), 'utf8'))));

test('nothing that a release had is gone', { timeout: 300_000 }, async () => {
  const today = await listNames();
  expect(released).toContain('flags of run: --seed');
  expect([...released].filter((name) => !today.has(name))).toEqual([]);
  const version = process.env['NETSPLIT_RELEASE'];
  const added = [...today].filter((name) => !released.has(name));
  if (version) writeFileSync(fileOf(`${version}.txt`), writeList(added), { flag: 'wx' });
});

test('a list holds every name that was written into it', () => {
  expect(new Set(readList(writeList([...released])))).toEqual(released);
});
