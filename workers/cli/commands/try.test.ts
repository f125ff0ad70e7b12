import { expect, test } from 'vitest';
import { say } from '../testing/terminal.ts';

test('`try` prints each expected result with the suggestion and without', async () => {
  const { status, out } = await say(['try', 'message-hello']);
  expect(status).toBe(0);
  expect(out).toMatch(/dataSegmentsSent = 5 +met \(5\) +missed \(3\)/);
});

test('`try` names the search that it does not run', async () => {
  const { out } = await say(['try', 'paxos-count']);
  expect(out).toContain('netsplit explore paxos-count --bug no-promise');
});
