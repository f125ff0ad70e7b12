// Each rule that can be turned off is one that a check misses then, and only then.
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import { network, runTo } from './testing/network.ts';

const bad = { loss: 0.2, jitter: 20 * MILLISECOND };
const group = {
  pattern: 'publish-subscribe',
  manner: 'asynchronous',
  senders: ['a', 'b'],
  receivers: ['a', 'b', 'c'],
  repliers: ['b'],
  messages: 100,
  rate: 200,
  delivery: 'exactly-once',
  timeout: 50 * MILLISECOND,
  handling: [0],
  room: 1000,
};
const triangle = ['a-b', 'b-c', 'a-c'];

test.each([
  ['duplicates-handled', 'patterns.exactly-once', group],
  ['order-ignored', 'patterns.fifo', { ...group, order: 'fifo' }],
  ['order-ignored', 'patterns.causal', { ...group, order: 'causal' }],
  ['order-ignored', 'patterns.total', { ...group, order: 'total' }],
  ['window-ignored', 'patterns.window', { ...group, window: 2 }],
])('with the bug %s, %s fails', (bug, invariant, config) => {
  expect(runTo(network(triangle, config, bad)).violations).toEqual([]);
  expect(runTo(network(triangle, config, bad, { bugs: [bug] })).violations).toContain(invariant);
});
