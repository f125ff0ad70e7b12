import { expect, test } from 'vitest';
import { arcsOf } from './gossip.ts';

test('the share that suspects a node begins where the share that thinks it dead ends', () => {
  const holders = [
    { node: 'a', gossip: { from: null, gone: ['x'] } },
    { node: 'b', gossip: { from: null, doubted: ['x'] } },
  ];
  expect(arcsOf(holders)).toEqual([
    { node: 'x', status: 'gone', from: 0, part: 50 },
    { node: 'x', status: 'doubted', from: 50, part: 50 },
  ]);
});
