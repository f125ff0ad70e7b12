import { expect, test } from 'vitest';
import { boxBetween } from '../../layout/geometry.ts';
import { findAreas } from './areas.ts';

test('an area gives up its padding where the stage would cut off its outline', () => {
  const nodes = [{ id: 'db', region: 'eu', box: boxBetween(100, 100, 370, 160) }];
  const rightEdge = (width: number): number[] =>
    findAreas(nodes, { width, height: 300 }).map(({ around }) => around.x + around.halfWidth);
  expect(rightEdge(600)).toEqual([382]);
  expect(rightEdge(378)).toEqual([373]);
});
