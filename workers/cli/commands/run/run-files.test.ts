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
