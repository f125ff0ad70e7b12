// What was written against a release keeps working. workers/dev/README.md says how the next list is made.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readList, writeList } from './lists.ts';
import { listNames } from './names.ts';
import { writeSavedRuns } from './saved-runs.ts';
import { listShapes } from './shapes.ts';

/** The lists of a folder, from the first release to the last. */
function readLists(folder: string): readonly string[] {
  const versions = readdirSync(folder).flatMap((name) => /^.*(?=\.txt$)/.exec(name) ?? []);
  return versions
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .flatMap((version) => readList(readFileSync(path.join(folder, `${version}.txt`), 'utf8')));
}

const newVersion = process.env['NETSPLIT_RELEASE'];

function writeIfReleasing(folder: string, added: readonly string[]): void {
  if (newVersion) writeFileSync(path.join(folder, `${newVersion}.txt`), writeList(added), { flag: 'wx' });
}

afterAll(async () => {
  const minorVersion = newVersion?.replace(/\.\d+$/, '');
  if (minorVersion) await writeSavedRuns(path.join(import.meta.dirname, `../../io/fixtures/release-${minorVersion}`));
});

const released = new Set(readLists(import.meta.dirname));

test('nothing that a release had is gone', { timeout: 300_000 }, async () => {
  const today = await listNames();
  expect(released).toContain('flags of run: --seed');
  expect([...released].filter((name) => !today.has(name))).toEqual([]);
  const added = [...today].filter((name) => !released.has(name));
  writeIfReleasing(import.meta.dirname, added);
});

/** These fields of 0.1.0 and 0.2.0 cannot return: the digests of all later releases are of events without them. */
const SUPERSEDED = readList(`
tape of all effects[](raft.start).args, all effects[](raft.recover).args: entries
tape of all effects[](raft.election).args: majority servers silence votes
tape of all effects[](raft.vote-received).args, all effects[](raft.leader).args: votes
tape of all effects[](raft.commit).args: stored
tape of path-vector effects[](send).message(Update).offers[][]: cost
tape of kafka effects[](send).message(JoinGroup), kafka effects[](send).message(JoinGroupResponse): topic`);

/** The kind of note, message or input to which a field of a tape belongs. Which kinds occur is a result of the run. */
const kindOf = (field: string): string | undefined => /^tape.*\)/.exec(field)?.[0];

test(
  'JSON and tapes have every field of every release, with the type that it had last',
  { timeout: 300_000 },
  async () => {
    const folder = path.join(import.meta.dirname, 'shapes');
    const promised = new Map(readLists(folder).map((entry) => entry.split('=') as [string, string]));
    expect(promised.get('tape of raft view: badge')).toBe('string');
    const today = await listShapes();
    const occurring = new Set([...today.keys()].map(kindOf));
    const broken = [...promised].filter(([field, types]) => {
      const isKept = types === 'null' ? today.has(field) : today.get(field) === types;
      return !isKept && occurring.has(kindOf(field)) && !SUPERSEDED.includes(field);
    });
    expect(broken.map(([field, types]) => `${field} was ${types}, and is ${today.get(field) ?? 'gone'}`)).toEqual([]);
    const added = [...today].flatMap(([field, types]) => (promised.get(field) === types ? [] : `${field}=${types}`));
    writeIfReleasing(folder, added);
  },
);

test('a list holds every name that was written into it', () => {
  expect(new Set(readList(writeList([...released])))).toEqual(released);
});
