import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

const system = (more = '') =>
  temporaryFile(
    'system.yaml',
    `parts:
  users: { is: clients, rate: 40/s, calls: api }
  api: { is: service, count: 4, workers: 1, work: 10ms, distribution: constant, calls: db }
  db: { is: database, connections: 1, work: 8ms }
links: { latency: 0 }
until: 60s
${more}`,
  );
const limit = async (file: string, ...args: string[]) => {
  const { out, status } = await say(['sweep', file, '--seeds', '1', '--json', ...args]);
  return { status, ...JSON.parse(out).limit };
};

test('the highest load is the one that M/M/1 gives, and the database gives way first', async () => {
  // Work of 10 ms, about 1 ms of waiting for it, and 1 / (125/s − rate) at the database: 31 ms at 75/s.
  const { value, beyond, status } = await limit(system(), '--limit', 'users.rate', '--expect', 'delayMeanMs < 31');
  expect(Math.abs(value / 75 - 1)).toBeLessThan(0.08);
  expect(beyond.value / value).toBeLessThan(1.021);
  expect([status, beyond.missed, beyond.bottleneck]).toEqual([0, ['delayMeanMs < 31'], 'db']);
});

test.each([
  ['M/M/2 of 200 ms', 10, 'a', '{ is: service, workers: 2, work: 200ms }'],
  ['M/M/4 of 1 ms', 4000, 'a', '{ is: service, workers: 4, work: 1ms }'],
  [
    'a chain',
    160,
    'b',
    '{ is: service, workers: 2, work: 10ms, calls: b }, b: { is: service, workers: 8, work: 50ms }',
  ],
])(
  '%s handles 85 to 100 percent of its capacity of %i a second, whatever the length of the scenario',
  async (_name, capacity, part, a) => {
    const file = temporaryFile(
      'system.yaml',
      `{ parts: { users: { is: clients, rate: 8/s, calls: a }, a: ${a} }, until: 2s }`,
    );
    const { out } = await say(['sweep', file, '--limit', '--seeds', '1..2']);
    const [, rate, named] = /^It handles about ([\d.]+) requests a second\. The limit is (\w+)\.\n/.exec(out)!;
    expect(Number(rate) / capacity).toSatisfy((share: number) => share >= 0.85 && share <= 1);
    expect(named).toBe(part);
  },
);

test('of instances it finds the fewest', async () => {
  const found = await limit(
    system(),
    '--limit',
    'api.count',
    '--set',
    'api.work=60ms',
    '--until',
    '30s',
    '--expect',
    'delayP99Ms < 1500',
  );
  expect(found).toMatchObject({ isHighest: false, value: 3, beyond: { value: 2, bottleneck: 'api' } });
});

test('a system with a dead part has no limit, and the part is named', async () => {
  const found = await limit(system('events: [{ at: 0s, crash: db }]'), '--until', '20s', '--limit');
  expect(found).toMatchObject({ status: 1, name: 'scale', value: null, beyond: { bottleneck: 'db' } });
});
