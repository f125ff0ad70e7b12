// Kafka's assignors, with two topics of three partitions.
import { expect, test } from 'vitest';
import { assign } from './assigning.ts';

const [first, second] = [
  ['t1-0', 't1-1', 't1-2'],
  ['t2-0', 't2-1', 't2-2'],
];

function assigned(
  strategy: Parameters<typeof assign>[0],
  ...owners: readonly (readonly string[])[]
): readonly string[] {
  return assign(
    strategy,
    [...first, ...second],
    owners.map((owned, at) => ({ id: `C${at + 1}`, topics: ['t1', 't2'], owned })),
  ).map(({ partitions }) => partitions.join(' '));
}

test('range: the first member gets one more of each topic', () => {
  expect(assigned('range', [], [])).toEqual(['t1-0 t1-1 t2-0 t2-1', 't1-2 t2-2']);
});

test('round-robin goes on across topics', () => {
  expect(assigned('roundrobin', [], [])).toEqual(['t1-0 t1-2 t2-1', 't1-1 t2-0 t2-2']);
});

test('sticky: only what a new member needs moves', () => {
  expect(assigned('sticky', first, second, [])).toEqual(['t1-0 t1-1', 't2-0 t2-1', 't1-2 t2-2']);
});

test('cooperative: what moves belongs to nobody in the first round (KIP-429)', () => {
  expect(assigned('cooperative-sticky', first, second, [])).toEqual(['t1-0 t1-1', 't2-0 t2-1', '']);
});
