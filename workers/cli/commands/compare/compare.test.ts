import { marked } from 'marked';
import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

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
  expect(status).toBe(1);
});

test('an async callee is judged apart from the clients, and --metric takes its figures', async () => {
  const design = (errors: string) =>
    file({ api: { ...api, calls: 'mail', async: true }, mail: { is: 'service', errors } });
  const args = [design('50%'), design('0%'), '--seeds', '1..3'];
  expect((await compared(...args)).answer).toMatch(/, 0% of requests to mail are dropped, instead of [45]\d/);
  expect((await compared(...args, '--metric', 'mail.reliability')).metrics['mail.reliability'].b).toBe(1);
  expect((await say(['compare', ...args, '--metric', 'post.reliability'])).error).toContain('users, mail');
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

const HANGS = ['--weak-spots', '--faults', 'pause', '--for', '2s', '--seeds', '1'];
const withAds = (call: object) => ({ api: { is: 'service', steps: [{ call: 'ads', ...call }] }, ads: api });
const patient = { ...users, rate: '20/s', timeout: '60s' };
const designs = {
  plain: () => file({}),
  tripled: () => file({ api: { ...api, count: 3 } }),
  accepting: () => file({}, { accept: ['api'] }),
  overloaded: () => file({ api: { ...api, work: '900ms' } }),
  waiting: () => file(withAds({})),
  detached: () => file(withAds({ optional: true, timeout: '200ms' })),
  slow: () => file({ users: patient, api: { ...api, work: '90ms', workers: 99 } }),
  alwaysLate: () => file({ users: patient, api: { ...api, work: '1.1s', distribution: 'constant', workers: 99 } }),
  quick: () => file({ users: patient, api: { ...api, workers: 99 } }),
  idle: () => file({ ads: api }),
};

test.each([
  ['plain', 'plain', '1 unchanged', 1],
  ['plain', 'tripled', '1 better', 1],
  ['tripled', 'plain', '1 worse', 1],
  // The slower designs meet their own deadlines, and so pass their checks.
  ['quick', 'slow', '1 unchanged', 0],
  ['slow', 'quick', '1 unchanged', 1],
  ['quick', 'alwaysLate', '1 worse', 0],
  ['plain', 'waiting', '1 new, 1 unchanged', 1],
  ['waiting', 'detached', '1 fixed, 1 unchanged', 1],
  ['plain', 'accepting', '1 accepted', 0],
  ['waiting', 'idle', '1 unchanged, 1 not compared', 1],
  ['plain', 'overloaded', '1 not compared', 1],
  ['overloaded', 'plain', '1 not compared', 1],
] as const)('from the %s design to the %s one, weak spots are: %s', async (a, b, counts, expected) => {
  const { out, status } = await say([
    'compare',
    designs[a](),
    designs[b](),
    ...HANGS,
    '--expect',
    'reliability>99%',
    '--json',
  ]);
  expect([JSON.parse(out).answer.split(': ')[1], status]).toEqual([`${counts}.`, expected]);
});

test('in a terminal, what a failure does to each design has a line of its own', async () => {
  const { out } = await say(['compare', designs.plain(), designs.tripled(), ...HANGS]);
  expect(out).toMatch(/^better: api.* hangs\n( {2}.*system\.yaml: \d+% of requests .*\n){2}/m);
});

test('names from files stay text in Markdown', async () => {
  const nodes = ['a', { id: 'b', name: '# <b>|*x*' }, 'c'];
  const run = { 'link-state': {}, probe: { from: 'a', to: 'c', interval: '50ms' } };
  const line = temporaryFile('_a_.yaml', JSON.stringify({ nodes, links: { shape: 'line' }, run, until: '2s' }));
  const rendered = async (...args: string[]) => marked((await say([...args, '--format', 'markdown'])).out);
  expect(await rendered('weak-spots', line, '--faults', 'crash')).toContain('<td># &lt;b&gt;|*x* crashes</td>');
  expect(await rendered('compare', line, line, '--weak-spots', '--faults', 'crash')).toContain(
    '<td># &lt;b&gt;|*x* crashes</td>',
  );
  expect(await rendered('compare', line, line, '--seeds', '1..2')).toContain('_a_.yaml</th>');
});

test.each([
  ['--faults crash', 'go with --weak-spots'],
  ['--weak-spots --until 1s', 'cannot be used with'],
  ['--format csv', 'markdown is expected'],
  ['--format markdown --json', 'does not go with --json'],
])('compare refuses %s', async (options, words) => {
  const result = await say(['compare', 'balance', 'balance', ...options.split(' ')]);
  expect(result).toMatchObject({ status: 2, error: expect.stringContaining(words) });
});
