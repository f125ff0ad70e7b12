import { expect, test } from 'vitest';
import { outlineAround } from './groups.ts';

const at = (x: number, y: number): { x: number; y: number } => ({ x, y });

test('around two places: two straight sides and two half circles, whichever comes first', () => {
  expect(outlineAround([at(0, 0), at(100, 0)], 10)).toBe(
    'M0.0 -10.0L100.0 -10.0A10 10 0 0 1 100.0 10.0L0.0 10.0A10 10 0 0 1 0.0 -10.0z',
  );
});

test('around three: three sides; a fourth place within them changes nothing', () => {
  const three = [at(0, 0), at(100, 0), at(0, 100)];
  expect(outlineAround(three, 10).match(/L/g)).toHaveLength(3);
  expect(outlineAround([...three, at(20, 20)], 10)).toBe(outlineAround(three, 10));
});
