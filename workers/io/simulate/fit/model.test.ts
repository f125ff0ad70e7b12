import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Call } from '../calls.ts';
import { TraceModel } from './model.ts';

type Served = { readonly came: number; readonly began: number; readonly ended: number };

/** Poisson arrivals at a pool that serves them in their order. Times in ms; work takes 100 on average. */
function serve(size: number, utilisation: number, spread: number): readonly Served[] {
  let [seed, came] = [1, 0];
  const uniform = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const freeAt = Array.from({ length: size }, () => 0);
  return Array.from({ length: 300 }, () => {
    came -= (100 * Math.log(uniform())) / (size * utilisation);
    const first = Math.min(...freeAt);
    const began = Math.max(came, first);
    const ended = (freeAt[freeAt.indexOf(first)] = began + 100 + spread * (2 * uniform() - 1));
    return { came, began, ended };
  });
}

const inNanoseconds = (ms: number): number => Math.round(ms * MILLISECOND);

function callShop({ came, ended }: Served, id: number): Call {
  const [time, latency] = [inNanoseconds(came), inNanoseconds(ended - came)];
  const span = { id, endpoint: 'buy', instance: 0, start: time, duration: latency };
  return { from: 'clients', arrow: 'calls', to: 'shop', kind: 'service', time, latency, bytes: 0, span };
}

function fitShop(calls: readonly Call[]) {
  const model = new TraceModel(calls, () => 0, String);
  return { part: model.fitServer('shop', []), workers: model.limits.slice(0, 1) };
}

test('a caller has the pool for which its queries have waited, although its database is met after it', () => {
  const calls = serve(2, 0.6, 50).flatMap((served, id): readonly Call[] => {
    const { came, began, ended } = served;
    const span = { id: -1 - id, cause: id, endpoint: 'SELECT', waited: inNanoseconds(began - came) };
    const [request, time] = [callShop(served, id), inNanoseconds(began)];
    const latency = inNanoseconds(ended - began);
    return [request, { ...request, from: 'shop', to: 'db', kind: 'database', time, latency, span }];
  });
  expect(fitShop(calls).part).toMatchObject({ pool: 2 });
});

test.each([
  { size: 8, utilisation: 0.6, spread: 1, flags: {} },
  { size: 8, utilisation: 0.8, spread: 50, flags: {} },
  { size: 4, utilisation: 1.5, spread: 50, flags: { overloaded: true } },
  { size: 8, utilisation: 1.5, spread: 10, flags: { overloaded: true } },
])('$size workers are found at a utilisation of $utilisation', ({ size, utilisation, spread, flags }) => {
  const { workers } = fitShop(serve(size, utilisation, spread).map(callShop));
  expect(workers).toEqual([
    { name: 'shop.workers', value: size, held: expect.any(String), error: expect.any(Number), ...flags },
  ]);
});

test('requests that overlap and take equally long are no queue at a few fast workers', () => {
  const { workers } = fitShop(serve(40, 0.2, 1).map(callShop));
  expect(workers).toMatchObject([{ atLeast: expect.any(Number) }]);
});

test.each([
  { users: 3, think: 0, spread: 50 },
  { users: 12, think: 0, spread: 10 },
  { users: 7, think: 1000, spread: 10 },
  { users: 12, think: 30, spread: 10 },
  { users: 7, think: 300, spread: 60 },
])('$users users who think for $think ms are no queue at a service without a limit', ({ users, think, spread }) => {
  let seed = 7;
  const uniform = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const nextAt = Array.from({ length: users }, (_, user) => user);
  const served = Array.from({ length: 400 }, () => {
    const came = Math.min(...nextAt);
    const ended = came + 100 + spread * (2 * uniform() - 1);
    nextAt[nextAt.indexOf(came)] = ended + think + 1;
    return { came, began: came, ended };
  });
  expect(fitShop(served.map(callShop)).part).toMatchObject({ workers: 'unlimited' });
});
