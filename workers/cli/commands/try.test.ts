import { expect, test } from 'vitest';
import { say, temporaryFile } from '../testing/terminal.ts';

test('`try` prints each expected result with the suggestion and without', async () => {
  const { status, out } = await say(['try', 'message-hello']);
  expect(status).toBe(0);
  expect(out).toMatch(/dataSegmentsSent = 5 +met \(5\) +missed \(3\)/);
});

test('`try` names the search that it does not run', async () => {
  const suggestion = 'suggestion: { bugs: [vote-not-persisted], open: explore }';
  const file = temporaryFile('votes.yaml', `run: raft\nuntil: 1s\n${suggestion}\n`);
  const { out } = await say(['try', file]);
  expect(out).toContain(`netsplit explore ${file} --bug vote-not-persisted`);
});
