import { expect, test } from 'vitest';
import { say } from '../../testing/terminal.ts';

const runJson = async (...args: string[]) => JSON.parse((await say(['run', 'balance-turns', '--json', ...args])).out);

test('`run --follow` adds one request, whose spans add up to its delay, and changes nothing else', async () => {
  const { followed, ...rest } = await runJson('--follow', 'slowest');
  expect(rest).toEqual(await runJson());
  expect(followed.delayMs).toBeGreaterThanOrEqual(rest.headline.delayP50Ms);
  expect(followed.spans.reduce((sum: number, { ms }: { ms: number }) => sum + ms, 0)).toBeCloseTo(followed.delayMs);
});

test('`run --follow failed` gives null where nothing fails', async () => {
  expect((await runJson('--follow', 'failed')).followed).toBeNull();
});

test('`run --follow` refuses a protocol that it cannot follow', async () => {
  expect((await say(['run', 'routing-textbook', '--follow', 'typical'])).status).toBe(2);
});
