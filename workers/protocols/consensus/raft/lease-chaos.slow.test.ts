// Hunting finds a stale read inside a lease by chance, with the faults that everybody gets. The story itself:
// stale-read.test.ts.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { registry } from '../../registry.ts';
import { leaseChaos } from '../scenarios/lease-chaos.ts';

/**
 * The first of all seeds from 1 on that shows it. After a change of faults or of the scenario it may be another:
 * `netsplit hunt raft-lease-chaos --bug promise-ends-with-term`.
 */
const FIRST = 144;

const outcome = (seed: number, bugs: readonly string[]) =>
  huntSeed({ scenario: applySettings(leaseChaos, { bugs }, registry), registry, faults: survivableFaults }, seed)
    .outcome;

test(`raft-lease-chaos with promise-ends-with-term: seed ${FIRST} breaks raft.lease-holds`, () => {
  expect(outcome(FIRST, ['promise-ends-with-term'])).toMatchObject({
    result: 'violation',
    invariant: 'raft.lease-holds',
  });
});

test('raft-lease-chaos without a bug violates nothing in the 40 seeds around the one that shows the bug', () => {
  const seeds = Array.from({ length: 40 }, (_item, index) => FIRST - 20 + index);
  expect(seeds.map((seed) => outcome(seed, [])).filter(({ result }) => result !== 'fine')).toEqual([]);
});
