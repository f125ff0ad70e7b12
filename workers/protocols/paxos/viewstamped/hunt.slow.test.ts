// Rules of Viewstamped Replication whose absence only random faults bring to light.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import { registry } from '../../registry.ts';
import { viewChange, viewChaos } from '../scenarios/viewstamped.ts';

test('longest-log-taken: hunting finds it where a primary that was cut off goes on being asked', () => {
  const outcomeOf = (bugs: readonly string[]): unknown =>
    huntSeed({ scenario: { ...viewChaos, bugs }, registry, faults: survivableFaults }, 209).outcome;
  expect(outcomeOf(['longest-log-taken'])).toMatchObject({
    result: 'violation',
    invariant: 'viewstamped.committed-kept',
  });
  expect(outcomeOf([])).toMatchObject({ result: 'fine' });
});

test.each(['recovery-skipped', 'majority-floor-half'])('%s: hunting finds it', (bug) => {
  const hunt = { scenario: { ...viewChange, bugs: [bug] }, registry, faults: survivableFaults };
  const failed = Array.from({ length: 40 }, (_item, at) => at + 1).find(
    (seed) => huntSeed(hunt, seed).outcome.result === 'violation',
  );
  expect(failed).toBeDefined();
});
