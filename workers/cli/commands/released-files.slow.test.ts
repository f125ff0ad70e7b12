// The commands read the files that earlier releases wrote.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { say, temporaryFile } from '../testing/terminal.ts';

async function warningCodes(file: string): Promise<string[]> {
  const { warnings } = JSON.parse((await say(['run', file, '--json'])).out);
  return warnings.map(({ code }: { code: string }) => code);
}

test('a recording of 0.3.0 with a delayed packet and a restart says why it plays differently, and one of today does not', async () => {
  const file = 'workers/io/fixtures/release-0.3/delayed-then-restart.recording.json';
  const replayed = JSON.parse((await say(['replay', file, '--json'])).out);
  expect([replayed.changed, await warningCodes(file)]).toEqual([['network'], ['network-changed']]);
  const today = readFileSync(file, 'utf8').replace(replayed.recorded, replayed.digest);
  expect(await warningCodes(temporaryFile('today.json', today))).toEqual([]);
});

test.each(['0.1', '0.2'])('a shard of a hunt of %s.0 is merged with the recording of its failure', async (release) => {
  const file = `workers/io/fixtures/release-${release}/hunt-shard.json`;
  const { violations, recording } = JSON.parse(readFileSync(file, 'utf8'));
  const { netsplit: _version, ...written } = recording;
  const { status, out, error } = await say(['hunt', '--json', '--merge', file]);
  expect([status, error]).toEqual([1, '']);
  expect(JSON.parse(out)).toMatchObject({ violations, recording: written });
});
