// Hunting with random faults finds each rule that is turned off, by the check that is named for it.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { registry } from '../../registry.ts';
import { ring } from '../scenarios/ring.ts';
import { linkStateBugs } from './bugs.ts';

/** The bug, the check, and the seed that brings it to light: all but one do. */
const caught: readonly (readonly [bug: string, check: string, seed: number])[] = [
  ['flood-without-sequence', 'link-state.only-newer-installed', 1],
  ['no-age', 'link-state.grows-older', 1],
  // Two instances have to come within a second: one seed in five lets them.
  ['no-min-ls-arrival', 'link-state.arrivals-apart', 5],
  ['forward-before-acknowledged', 'link-state.awaits-acknowledgement', 1],
  ['spf-for-every-lsa', 'link-state.spf-waits', 1],
];

const brokenWith = (seed: number, ...bugs: readonly string[]): string | undefined => {
  const { outcome } = huntSeed({ scenario: { ...ring, bugs }, registry, faults: survivableFaults }, seed);
  return outcome.result === 'violation' ? outcome.invariant : undefined;
};

test.each(caught)('%s: %s', (bug, check, seed) => expect(brokenWith(seed, bug)).toBe(check));

test('with all rules on, nothing is broken with these seeds', () =>
  expect([1, 5].map((seed) => brokenWith(seed))).toEqual([undefined, undefined]));

test('every rule has its case', () =>
  expect(caught.map(([bug]) => bug)).toEqual(linkStateBugs.map(({ name }) => name)));
