import { expect, test } from 'vitest';
import { straightCurve } from '../layout/geometry.ts';
import { burstSpreader, freerSide } from './bursts.ts';

test('packets with room between them stay on their link, as do packets of opposite directions', () => {
  const spread = burstSpreader(10);
  const shifts = [spread('a', 90), spread('a', 80), spread('b', 80), spread('a', 5)];
  expect(shifts).toEqual(Array.from({ length: 4 }, () => ({ back: 0, aside: 0 })));
});

test('no two glyphs of a burst overlap', () => {
  const spread = burstSpreader(10);
  const places = Array.from({ length: 40 }, (_, at) => {
    const travelled = 200 - at / 4;
    const { back, aside } = spread('a', travelled);
    return { x: travelled - back, y: aside };
  });
  for (const [at, a] of places.entries()) {
    for (const b of places.slice(at + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThanOrEqual(10);
  }
});

test('a burst does not reach back beyond its sender', () => {
  const spread = burstSpreader(10);
  for (let sent = 0; sent < 20; sent += 1) expect(spread('a', 3).back).toBeLessThanOrEqual(3);
});

test('packets wait on the outer sides of two links that leave a node at a narrow angle', () => {
  const node = { x: 0, y: 0 };
  const links = [
    { spec: { id: 'upper', ends: ['a', 'b'] }, curve: straightCurve(node, { x: 100, y: 0 }) },
    { spec: { id: 'lower', ends: ['c', 'a'] }, curve: straightCurve({ x: 100, y: 10 }, node) },
  ] as const;
  expect([freerSide(links, 'upper', 'a'), freerSide(links, 'lower', 'a')]).toEqual([-1, 1]);
});
