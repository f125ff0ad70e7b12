import { expect, test } from 'vitest';
import { burstSpreader } from './bursts.ts';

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
