import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { say, temporaryFile } from './testing/terminal.ts';

/** About 200 requests a run, of which a tenth are purchases. */
const shop = (api: string, more = ''): string =>
  temporaryFile(
    'shop.yaml',
    `parts:
  users: { is: clients, rate: 20/s, calls: { api/browse: 90%, api/buy: 10% } }
  api: { is: service, endpoints: { browse: [{ work: 1ms }], buy: [pay] } }
  pay: { is: service, workers: unlimited, ${api} }
${more}`,
  );

async function judge(file: string, expectation: string, ...flags: string[]) {
  const { status, out } = await say(['run', file, '--expect', expectation, '--json', ...flags]);
  const result = JSON.parse(out);
  return { status, result, verdict: result.expectations[0] };
}

test.each([
  ['errors: 3%', 'reliability >= 99.9%'],
  ['errors: 3%', 'reliability >= 100%'],
  ['errors: 3%', 'failed == 0'],
  ['errors: 3%', 'droppedError < 1'],
  ['errors: 3%', 'api/buy.reliability >= 99%'],
  ['work: 100ms', 'api/buy.delayP99Ms < 350', '3'],
])('with %s, one run meets "%s", and further seeds show the miss', async (pay, expectation, seed = '1') => {
  const file = shop(pay, `seed: ${seed}`);
  const [alone, pooled] = [await judge(file, expectation, '--seed', seed), await judge(file, expectation)];
  expect(alone).toMatchObject({ status: 0, verdict: { met: true, sample: { seeds: 1 } } });
  expect(pooled).toMatchObject({ status: 1, verdict: { met: false } });
  expect(pooled.verdict.sample.seeds).toBeGreaterThan(1);
  expect({ ...pooled.result, expectations: [] }).toEqual({ ...alone.result, expectations: [] });
});

test('a design without errors meets 99.9% on 3,000 requests', async () => {
  const { status, verdict } = await judge(shop('work: 1ms'), 'reliability >= 99.9%');
  expect([status, verdict.met, verdict.sample.needed]).toEqual([0, true, 3000]);
  expect(verdict.sample.count).toBeGreaterThanOrEqual(3000);
  expect(verdict.sample.count).toBeLessThan(3300);
});

test('a share for which the budget cannot suffice is not met', async () => {
  const { status, verdict } = await judge(shop('work: 1ms'), 'reliability >= 99.9999%');
  expect([status, verdict.met, verdict.value]).toEqual([1, false, 1]);
  expect(verdict.incomplete).toContain('needs 3000000 requests');
});

test.each([
  ['sweep', '--seeds', '1'],
  ['sweep', '--seeds', '1', '--vary', 'pay.work=1ms'],
  ['hunt', '--seeds', '1', '--faults', 'none'],
  ['weak-spots', '--faults', 'crash', '--for', '1s'],
])('%s %s %s … finds the miss too', async (command, ...flags) => {
  const file = shop('errors: 3%', 'accept: [api, pay]\nexpect: [api/buy.reliability >= 99%]');
  const { status, out, error } = await say([command, file, ...flags]);
  expect(out + error).toMatch(/from \d+ requests of \d+ seeds/);
  expect(status).toBe(1);
});

test('the lowest timeout is the quantile of the delays, although one run is too short for it', async () => {
  const design = `parts:
  users: { is: clients, rate: 4/s, calls: api }
  api: { is: service, work: 1ms, calls: pay, timeout: 1s }
  pay: { is: service, workers: unlimited, work: 100ms }
expect: [reliability >= 98%]`;
  const { status, out } = await say(['sweep', temporaryFile('a.yaml', design), '--limit', 'api.timeout', '--json']);
  const quantileMs = 100 * Math.log(50) + 2;
  expect(Math.abs(JSON.parse(out).limit.value / 1e6 / quantileMs - 1)).toBeLessThan(0.15);
  expect(status).toBe(0);
});

test('an imported system has no limit until its work is set', async () => {
  const file = temporaryFile('compose.yaml', "services:\n  web: { image: shop, ports: ['80:80'] }\n");
  const { status, out } = await say(['sweep', file, '--limit', '--json']);
  expect([status, JSON.parse(out).limit]).toMatchObject([0, { value: null, restsOnDefaults: true }]);
  expect((await say(['sweep', file, '--limit', '--expect', 'reliability>=99%'])).status).toBe(1);
});

test('a report does not say that an expectation holds if the scenario misses it as it is written', async () => {
  const file = temporaryFile('a.yaml', 'nodes: 3\nrun: raft\nuntil: 2s\nevents: [{ at: 1s, crash: [n1, n2] }]');
  const out = temporaryFile('report.html', '');
  await say(['report', file, '--expect', 'state==healthy', '--faults', 'crash', '--for', '1s', '--out', out]);
  expect(readFileSync(out, 'utf8')).toContain('is missed when the scenario runs as it is written');
});

test('a close call gets further seeds, although its first run has the needed requests', async () => {
  const text = `parts:
  users: { is: clients, rate: 100/s, calls: api }
  api: { is: service, errors: 1.5% }
until: 3500ms
seed: 1`;
  const file = temporaryFile('close.yaml', text);
  const [alone, pooled] = [
    await judge(file, 'reliability >= 99%', '--seed', '1'),
    await judge(file, 'reliability >= 99%'),
  ];
  expect(alone.verdict.met && alone.verdict.sample.count >= alone.verdict.sample.needed).toBe(true);
  expect([pooled.status, pooled.verdict.met]).toEqual([1, false]);
});

test('a fault that is planned to outlast the scenario leaves no gap', async () => {
  const file = shop('count: 2', 'events: [{ at: 1s, crash: pay-1, for: 60s }]\nuntil: 4s');
  expect(await judge(file, 'done > 0')).toMatchObject({ status: 0, verdict: { met: true } });
});

test.each([
  [
    'an overload that a short run does not show',
    'users: { is: clients, rate: 21/s, calls: api }, api: { is: service, workers: 1, work: 50ms, distribution: constant }',
    'until: 10s',
    'delayP99Ms < 2s',
  ],
  [
    'an overload whose timeouts come after the end',
    'users: { is: clients, rate: 5/s, calls: api }, api: { is: service, workers: 1, work: 204ms, distribution: constant }',
    'until: 10s',
    'outages == 0',
  ],
  [
    'slow errors',
    `users: { is: clients, rate: 20/s, calls: { api/a: 90%, api/b: 10% } },
      api: { is: service, workers: 20, endpoints: { a: [{ work: 5ms }], b: [{ work: 600ms, errors: 100% }] } }`,
    'until: 20s',
    'delayP99Ms < 100',
  ],
  [
    'clients that start after the end',
    'users: { is: clients, rate: 10/s, calls: api }, batch: { is: clients, start: 15s, calls: api }, api: service',
    'until: 10s',
    'reliability >= 90%',
  ],
  [
    'a hang that stops a closed loop',
    'users: { is: clients, users: 2, think: 10ms, calls: api, timeout: 0 }, api: service',
    'events: [{ at: 5s, pause: api }], until: 10s',
    'reliability >= 99%',
  ],
])('a figure that holds is not met beside %s', async (_title, parts, more, expectation) => {
  const { status, verdict } = await judge(
    temporaryFile('design.yaml', `{ parts: { ${parts} }, ${more} }`),
    expectation,
  );
  expect([status, verdict.met]).toEqual([1, false]);
  expect(verdict.incomplete).toMatchSnapshot();
});

test('a count is not compared with a percentage', async () => {
  expect((await say(['run', shop('work: 1ms'), '--expect', 'failed<1%'])).status).toBe(2);
});
