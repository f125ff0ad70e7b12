import { expect, test } from 'vitest';
import { balancingScenarios } from '../../../workers/protocols/balancing/scenarios.ts';
import { controlsOf } from './catalogue.ts';
import { proportionalOffer, wholeProportion } from './proportional.ts';

const controls = controlsOf(balancingScenarios[0]!, 'balance');
const servers = ['S1', 'S2', 'S3'];

function offered(policy: string, weights: readonly number[], speeds: readonly number[]) {
  return proportionalOffer(controls, policy, { servers, weights }, () => ({ speeds }))?.value;
}

test('weights are the smallest whole numbers in the proportion of the speeds', () => {
  expect(wholeProportion([1, 1, 0.5])).toEqual([2, 2, 1]);
  expect(wholeProportion([1.8, 1, 1, 0.6])).toEqual([9, 5, 5, 3]);
  expect(wholeProportion([1, 0.333])).toEqual([3, 1]);
});

test('a weighted policy with equal weights on unequal servers is offered weights by speed', () => {
  expect(offered('wrr', [1, 1, 1], [1, 1, 0.5])).toEqual([2, 2, 1]);
  expect(offered('weighted-random', [], [4])).toEqual([4, 1, 1]);
});

test('nothing is offered for another policy, for weights that somebody has set, or for equal servers', () => {
  expect(offered('round-robin', [1, 1, 1], [1, 1, 0.5])).toBeUndefined();
  expect(offered('wrr', [5, 1, 1], [1, 1, 0.5])).toBeUndefined();
  expect(offered('wrr', [1, 1, 1], [2, 2, 2])).toBeUndefined();
});

test('a speed that was changed during the run counts, although only its server knows it', () => {
  const settingsOn = (node: string) => ({ speeds: node === 'S2' ? [1, 2, 1] : [1, 1, 1] });
  expect(proportionalOffer(controls, 'wrr', { servers, weights: [] }, settingsOn)?.value).toEqual([1, 2, 1]);
});
