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
  ['pcapng', 'message-socket'],
  ['har', 'message-post'],
])('the headline of a %s file counts its packets, and `--expect` warns of that', async (format, scenario) => {
  const file = path.join(temporaryFolder(), `run.${format}`);
  await say(['run', scenario, '--until', '2s', `--${format}`, file]);
  const { status, out, error } = await say(['run', file, '--expect', 'reliability>=90%', '--json']);
  expect(JSON.parse(out).headline.done).toBeGreaterThan(0);
  expect(status).toBe(0);
  expect(error).toContain('judged on packets');
});
