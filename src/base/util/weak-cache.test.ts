import { expect, test } from 'vitest';
import { weakCache } from './weak-cache.ts';

test('what was made of an object is kept, until thousands of others have come', () => {
  const cached = weakCache<{ readonly made: number }>();
  const key = {};
  expect(cached(key, () => ({ made: 1 }))).toEqual({ made: 1 });
  expect(cached(key, () => ({ made: 2 }))).toEqual({ made: 1 });
  for (let other = 0; other < 10_000; other++) cached({}, () => ({ made: other }));
  expect(cached(key, () => ({ made: 3 }))).toEqual({ made: 3 });
});
