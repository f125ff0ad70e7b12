import { expect, test } from 'vitest';
import { placeLabel } from './packet-labels.ts';

const room = { width: 400, height: 300, boxes: [] };

test('a label stands above its message, and below it at the upper edge', () => {
  expect(placeLabel({ x: 200, y: 100 }, 30, 8, room)!.y).toBeLessThan(100);
  expect(placeLabel({ x: 200, y: 10 }, 30, 8, room)!.y).toBeGreaterThan(10);
});

test('a label that would cover something is left out', () => {
  const node = { x: 200, y: 100, halfWidth: 40, halfHeight: 40 };
  expect(placeLabel(node, 30, 8, { ...room, boxes: [node] })).toBeUndefined();
});
