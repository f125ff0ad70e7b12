import { expect, test, vi } from 'vitest';
import type { Problem } from '../../../workers/service/contract.ts';
import { createSearch, type Search } from './search.ts';

vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
const refusal = { key: 'refused', args: {} };

test.for<[string, (search: Search) => unknown, Problem | null, boolean]>([
  ['its last answer', ({ take }) => take({ ok: true, value: 1 }), null, true],
  ['a refusal', ({ take }) => take({ ok: false, problem: refusal }), refusal, false],
  ['an error', () => Promise.reject(new Error('broken')), { key: 'failed', args: {} }, false],
  ['an answer that follows a stop', ({ stop, take }) => [stop(), take({ ok: true, value: 1 })], null, false],
])('a search has ended once after %s', async ([, work, problem, isComplete]) => {
  const ends: (Problem | null)[] = [];
  const search = createSearch('failed', (each) => ends.push(each));
  expect(await search.run(async () => work(search))).toBe(isComplete);
  search.stop();
  expect(ends).toEqual([problem]);
});
