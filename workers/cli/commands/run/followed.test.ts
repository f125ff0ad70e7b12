import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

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

test('a message that its service skips is not said to be handled', async () => {
  const system = `
parts:
  phones: { is: clients, rate: 10/s, calls: ingest }
  ingest: { is: service, publishes: log/events }
  log: { is: kafka }
  indexer: { is: service, consumes: log/events, work: 10ms, calls: store }
  store: { is: database }
until: 8s
events: [{ at: 1s, crash: store }]`;
  const { out } = await say(['run', temporaryFile('skips.yaml', system), '--json', '--follow', 'failed']);
  const { answer, steps } = JSON.parse(out).followed;
  expect(answer).toMatch(/and skips it.$/);
  expect(steps.at(-1).text).toMatch(/skips it/);
});

test('`run --follow` refuses a protocol that it cannot follow', async () => {
  expect((await say(['run', 'routing-textbook', '--follow', 'typical'])).status).toBe(2);
});
