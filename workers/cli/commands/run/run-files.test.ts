import path from 'node:path';
import { expect, test } from 'vitest';
import { say, temporaryFolder } from '../../testing/terminal.ts';

const capture = async (scenario: string) =>
  say(['run', scenario, '--events', '50', '--pcapng', path.join(temporaryFolder(), 'run.pcapng')]);

test('a capture that lacks the messages of an algorithm says so', async () => {
  expect(await capture('algorithm-flooding')).toMatchObject({
    status: 0,
    error: expect.stringContaining('no wire format, so the capture lacks them'),
  });
  expect(await capture('raft-election')).toMatchObject({ status: 0, error: '' });
});

test.each([
  ['run message-phases --har', 'no unencrypted HTTP request'],
  ['run raft-election --events 1 --pcapng', 'no packet'],
  ['run raft-election --events 1 --shiviz', 'no node has sent'],
  ['run raft-election --events 0 --tape', 'no event'],
  ['run raft-election --events 1 --timeseries', 'shorter than one window'],
  ['sweep raft-election --seeds 1 --until 1ms --svg', 'no run has a value'],
  ['sweep raft-election --seeds 1 --shard 2/2 --csv', 'no run'],
])('`%s` says why its file is empty', async (line, why) => {
  const { status, error } = await say([...line.split(' '), path.join(temporaryFolder(), 'export')]);
  expect(status).toBe(0);
  expect(error).toMatch(new RegExp(`export is empty: .*${why}`));
});

test.each(['--har', '--pcapng', '--shiviz', '--tape'])('%s says nothing about a file with content', async (flag) => {
  const { error } = await say(['run', 'message-post', flag, path.join(temporaryFolder(), 'export')]);
  expect(error).not.toContain('is empty');
});
