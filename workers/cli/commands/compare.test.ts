import { expect, test } from 'vitest';
import { say, temporaryFile } from '../testing/terminal.ts';

const users = { is: 'clients', rate: '40/s', calls: 'api', timeout: '1s' };
const api = { is: 'service', workers: 8, work: '20ms' };
const file = (parts: object, more: object = {}): string =>
  temporaryFile('system.yaml', JSON.stringify({ parts: { users, api, ...parts }, until: '4s', ...more }));
const compared = async (...args: string[]) => JSON.parse((await say(['compare', ...args, '--json'])).out);

test('a file does not differ from itself', async () => {
  const { answer, metrics } = await compared(file({}), file({}), '--seeds', '1..2');
  expect(answer).toMatch(/^No clear difference/);
  expect(metrics.delayP99Ms).toMatchObject({ difference: 0, low: 0, high: 0 });
});

test('a part with another name draws other times, and that is no clear difference', async () => {
  const renamed = file({ users: { ...users, calls: 'storefront' }, api: undefined, storefront: api });
  const { answer, metrics } = await compared(file({}), renamed);
  expect(metrics.delayMeanMs.difference).not.toBe(0);
  expect(answer).toMatch(/^No clear difference/);
});

test('work that takes 10% longer is found, and the interval holds the true 2 ms', async () => {
  const { answer, metrics } = await compared(file({}), file({ api: { ...api, work: '22ms' } }));
  expect(answer).toMatch(/delay p99 is [\d.]+ ms instead of [\d.]+ ms\.$/);
  expect(metrics.delayMeanMs).toMatchObject({ isClear: true, difference: expect.closeTo(2, 0) });
  expect(metrics.delayMeanMs.low).toBeLessThan(2);
  expect(metrics.delayMeanMs.high).toBeGreaterThan(2);
  expect(metrics.reliability.isClear).toBe(false);
});

test('a design that fails is told by its failures, however short its delays are', async () => {
  const dead = file({}, { events: [{ at: '1s', crash: 'api' }], expect: ['reliability > 99%'] });
  const { out, status } = await say(['compare', file({}), dead, '--seeds', '1..3']);
  expect(out).toMatch(
    /^With .*, [67]\d(\.\d)?% of requests fail, instead of 0%\.\n.* misses "reliability > 99%" in 3 of 3 seeds\./,
  );
  expect(status).toBe(0);
});

test('an async callee is judged apart from the clients, and --metric takes its figures', async () => {
  const design = (errors: string) =>
    file({ api: { ...api, calls: 'mail', async: true }, mail: { is: 'service', errors } });
  const args = [design('50%'), design('0%'), '--seeds', '1..3'];
  expect((await compared(...args)).answer).toMatch(/, 0% of requests to mail are lost, instead of [45]\d/);
  expect((await compared(...args, '--metric', 'mail.reliability')).metrics['mail.reliability'].b).toBe(1);
  expect((await say(['compare', ...args, '--metric', 'post.reliability'])).error).toContain('mail, users');
});

test('one line of events that crashes other nodes in each file is remarked on', async () => {
  const design = (count: number) => file({ api: { ...api, count } }, { events: [{ at: '1s', crash: 'api' }] });
  const remarksOf = async (count: number) => (await compared(design(1), design(count), '--seeds', '1..2')).remarks;
  expect(await remarksOf(2)).toContain('The two suffer different failures.');
  expect(await remarksOf(1)).toEqual([]);
});

test('files of two lengths both run for the longer time', async () => {
  const { answer, remarks } = await compared(file({}, { until: '1s' }), file({}, { until: '2s' }), '--seeds', '1..2');
  expect([answer, ...remarks]).toEqual([expect.stringMatching(/^No clear difference/), 'Both ran for 2s.']);
});

test('two finite jobs are compared by the metrics that both have', async () => {
  const { answer } = await compared('algorithm-flooding', 'algorithm-echo', '--seeds', '1..2');
  // Nine nodes and 12 links: a flood sends 2 × 12 − 8 messages, and an echo two on each link.
  expect(answer).toBe('With algorithm-echo, algorithmMessages is 24 instead of 16.');
});

test('scenarios of two kinds are told to count different things', async () => {
  const { remarks } = await compared(file({}), 'algorithm-echo', '--seeds', '1..2', '--until', '1s');
  expect(remarks[0]).toMatch(/count requests in .*system\.yaml, and packets in algorithm-echo\.$/);
});

test('one seed gives no interval, and is refused', async () => {
  expect(await say(['compare', 'balance', 'balance', '--seeds', '1'])).toMatchObject({
    status: 2,
    error: expect.stringContaining('an interval takes 2 to'),
  });
});
