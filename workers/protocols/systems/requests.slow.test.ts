// What the parts share with `balance`: closed loops, the shortest job first, warm-up, and the retry budget.
import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { runOf, systemOf, type Options, type Written } from './testing/system.ts';

const run = (parts: Written, options: Options, notes?: readonly string[]) => runOf(systemOf(parts, options), notes);

test('users who think have the throughput of the machine-repairman model', () => {
  const [users, think, work] = [12, 0.1, 0.01];
  let [weight, weights] = [1, 1];
  for (let waiting = 1; waiting <= users; waiting++) weights += weight *= ((users - waiting + 1) * work) / think;
  const { headline } = run(
    {
      staff: { is: 'clients', count: 2, users, think: think * SECOND, calls: ['api'] },
      api: { is: 'service', workers: 1, work: work * SECOND },
    },
    { seconds: 200, ideal: true },
  );
  expect(headline.throughputPerS! / ((1 - 1 / weights) / work)).toBeCloseTo(1, 1);
});

test('taking the shortest job first lowers the mean delay', () => {
  const mean = (discipline: string) =>
    run(
      { users: { is: 'clients', rate: 85, calls: ['api'] }, api: { is: 'service', workers: 1, discipline } },
      { seconds: 60, ideal: true },
    ).headline.delayMeanMs!;
  expect(mean('priority')).toBeLessThan(0.7 * mean('FIFO'));
});

test('an instance is slower after a restart, until it is warm', () => {
  const { notes } = run(
    {
      users: { is: 'clients', rate: 10, arrivals: 'constant', start: 50 * MILLISECOND, calls: ['api'] },
      api: { is: 'service', distribution: 'constant', warmUp: SECOND, coldFactor: 3 },
    },
    {
      seconds: 4,
      ideal: true,
      events: [
        [1, { kind: 'crash', node: 'api' }],
        [2, { kind: 'restart', node: 'api' }],
      ],
    },
    ['service.work'],
  );
  const takes = (second: number) => notes('service.work').find((note) => note.second > second)!['takes'];
  expect([takes(0), takes(2), takes(2.5), takes(3)]).toEqual([10, 29, 19, 10]);
});

test('a retry budget of 0 is no budget, at a balancer as at a service', () => {
  const failed = (retryBudget: number) =>
    run(
      {
        users: { is: 'clients', rate: 1000, calls: ['lb'] },
        lb: { is: 'balancer', retries: 20, retryBudget, calls: ['api'] },
        api: { is: 'service', count: 2, workers: 100, errors: 0.3 },
      },
      { seconds: 2 },
    ).headline.failed;
  expect(failed(0)).toBe(0);
  expect(failed(0.01)).toBeGreaterThan(100);
});

test('a balancer names a request by its trace, as the other parts do', () => {
  const { notes } = run(
    {
      users: { is: 'clients', rate: 10, calls: ['lb'] },
      lb: { is: 'balancer', calls: ['api'] },
      api: { is: 'service' },
    },
    { seconds: 1, ideal: true },
    ['balance.pick'],
  );
  expect(
    notes('balance.pick')
      .slice(0, 2)
      .map((note) => note['requestShown']),
  ).toEqual(['users/1', 'users/2']);
});
