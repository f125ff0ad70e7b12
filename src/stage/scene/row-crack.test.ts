import { describe, expect, test } from 'vitest';
import type { Box } from '../layout/geometry.ts';
import { betweenRows } from './row-crack.ts';

const frame = (x: number, y: number): Box => ({ x, y, halfWidth: 100, halfHeight: 40 });
const size = { width: 700, height: 400 };

describe('a crack between rows', () => {
  const boxes = [frame(120, 60), frame(120, 160), frame(350, 100), frame(350, 200), frame(350, 300), frame(580, 150)];

  test('passes in each column between the nodes of the two sides, and leaves at both edges', () => {
    const found = betweenRows(boxes, (at) => [0, 2].includes(at), size);
    // In the last column all stand below it.
    expect(found?.way.map(({ y }) => y)).toEqual([110, 110, 110, 150, 150, 55, 55, 55]);
    expect([found?.way[0]?.x, found?.way.at(-1)?.x]).toEqual([-10, 710]);
    expect(found?.room).toBe(10);
  });

  test('is none where somebody of one side stands between those of the other', () => {
    expect(betweenRows(boxes, (at) => [0, 3].includes(at), size)).toBeNull();
  });
});
