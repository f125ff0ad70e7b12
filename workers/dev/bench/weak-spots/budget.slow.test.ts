import { expect, test } from 'vitest';
import { planWeakSpots } from '../../../analysis/weak-spots/plan.ts';
import { singleFaults } from '../../../core/model/fault.ts';
import { SECOND } from '../../../core/model/time.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { registry } from '../../../protocols/registry.ts';
import tickets from '../peers/tickets.yaml?raw';

/** Release 1.2.0 makes 108 trials, which simulate 7,185 s. */
const [TRIALS_MAX, SECONDS_MAX] = [0.7 * 108, 0.4 * 7185];

test('the failures of an ordinary design of 11 parts take few trials, and few simulated seconds', () => {
  const { trials } = planWeakSpots({ ...readShort(tickets, registry), registry }, { faults: singleFaults });
  expect(trials.length).toBeLessThanOrEqual(TRIALS_MAX);
  const reached = trials.filter(({ isReached }) => isReached);
  expect(reached.reduce((sum, { duration }) => sum + duration / SECOND, 0)).toBeLessThanOrEqual(SECONDS_MAX);
});
