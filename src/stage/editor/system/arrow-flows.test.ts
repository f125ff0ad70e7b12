import { expect, test } from 'vitest';
import { sumByArrow } from './arrow-flows.ts';

function card(id: string) {
  const [part = '', region = null] = id.split('/');
  return { id, part, region, x: 0, y: 0, width: 1, height: 1 };
}

function countFailed(drawn: string[], failed: Record<string, number>) {
  const arrows = drawn.map((ends) => {
    const [start, end] = ends.split(' ').map(card);
    return { start: start!, end: end!, to: end!.part };
  });
  const flows = Object.entries(failed).map(([ends, count]) => {
    const [from = '', to = ''] = ends.split(' ');
    return { from, to, rate: 0, retries: 0, failed: count };
  });
  const sums = sumByArrow(flows, arrows);
  return arrows.map((arrow) => sums.get(arrow)?.failed);
}

test('an arrow to a region has the calls to that region', () => {
  expect(countFailed(['web api/eu', 'web api/us'], { 'web api/eu': 0, 'web api/us': 3 })).toEqual([0, 3]);
});

test('calls between regions without an arrow count on the arrow of their caller', () => {
  const failed = { 'api/eu db/eu': 1, 'api/eu db/us': 2, 'api/us db/us': 4 };
  expect(countFailed(['api/eu db/eu', 'api/us db/us'], failed)).toEqual([3, 4]);
});

test('calls that name only a part count on the arrow within the region of their caller', () => {
  expect(countFailed(['api/us store/eu', 'api/us store/us'], { 'api/us store': 5 })).toEqual([undefined, 5]);
});
