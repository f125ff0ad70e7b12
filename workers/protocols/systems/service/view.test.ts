import { expect, test } from 'vitest';
import { serviceAppearance } from './appearance.ts';

test('a response is drawn as an error only if its call has failed: a cache miss has not', () => {
  const marksOf = (status: number) => serviceAppearance.marks!({ kind: 'Response', status } as never);
  expect([200, 404, 429, 503].map(marksOf)).toEqual([{}, {}, { refused: true }, { refused: true }]);
});
