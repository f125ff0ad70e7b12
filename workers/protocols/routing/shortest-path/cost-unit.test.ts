import fc from 'fast-check';
import { expect, test } from 'vitest';
import { link } from '../../shared/scenarios/topology.ts';
import { addCosts, costScale, unitsOf } from './cost-unit.ts';

const linksOf = (costs: readonly number[]) => costs.map((cost, index) => link(`a${index}`, `b${index}`, { cost }));

test.each([
  [[1, 20, 300], 1],
  [[0.5, 2], 10],
  [[0.1, 0.25, 7], 100],
  [[1e-7], 1e7],
  [[], 1],
])('the costs %j are whole at a scale of %d', (costs, scale) => {
  expect(costScale(10, linksOf(costs))).toBe(scale);
});

test('sums are those of decimal fractions, whatever they are made of', () => {
  fc.assert(
    fc.property(fc.nat(6), fc.array(fc.nat(1_000_000), { minLength: 1, maxLength: 50 }), (decimals, units) => {
      const written = (count: number): number => Number(`${count}e-${decimals}`);
      const costs = units.map(written);
      const scale = costScale(5000, linksOf(costs));
      expect(costs.reduce((sum, cost) => addCosts(sum, cost, scale), 0)).toBe(
        written(units.reduce((a, b) => a + b, 0)),
      );
    }),
  );
});

test('measured costs, with more digits than can be added, are rounded once: the order of a sum still does not matter', () => {
  const [a, b, c] = [123.45678901234567, 0.30000000000000004, 4321.000000000001] as const;
  const scale = costScale(1000, linksOf([a, b, c]));
  expect(addCosts(addCosts(a, b, scale), c, scale)).toBe(addCosts(a, addCosts(b, c, scale), scale));
  expect(addCosts(a, b, scale)).toBe(123.75678901);
});

test('what costs something never becomes free', () => {
  const scale = costScale(10, linksOf([1e12, 1e-9]));
  expect([unitsOf(1e-9, scale), unitsOf(0, scale)]).toEqual([1, 0]);
});
